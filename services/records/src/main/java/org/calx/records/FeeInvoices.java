package org.calx.records;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.calx.model.Currency;
import org.calx.records.internal.books.TaxBooks;
import org.calx.service.Invoice;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.tax.PaperSeries;
import org.calx.service.internal.tax.Papers;
import org.calx.service.method.Access;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.Transaction;

/**
 * The data of the tax invoice for an account's exchange fees of a month of venue time.
 *
 * @param storedVenueMs the venue's time up to which the store has all fees
 */
record FeeInvoices(
        ServiceRuntime runtime,
        TaxBooks books,
        FeeTax tax,
        LongSupplier storedEvent,
        LongSupplier storedVenueMs,
        LongSupplier venueMs)
        implements TaxBooks.Fees {
    record FeeInvoiceQuery(
            @Field("A month such as 2027-01.") String month,

            @Field(
                    value = "Of the fees.",
                    values = {"USD", "EUR", "CNY"})
            String currency,

            @Field("To whom the invoice is made out. It is not stored.")
            Invoice.Party buyer) {}

    record FeePaperRequest(
            @JsonUnwrapped FeeInvoiceQuery invoice,
            @JsonUnwrapped Papers.Options options) {}

    void declare(ServiceApi api) {
        api.method(
                MethodSpec.query(
                                "private/records.get_invoice",
                                Access.READ,
                                "Returns the data of a month's invoice for exchange fees.")
                        .params(FeeInvoiceQuery.class)
                        .returns(Invoice.class)
                        .example(
                                new FeeInvoiceQuery("2027-01", "CNY", Invoice.EXAMPLE_REQUEST.buyer()),
                                Invoice.example("fees", "Exchange fees: trade")),
                this::invoice);
        api.method(
                MethodSpec.command(
                                "private/records.issue_papers",
                                Access.MANAGE,
                                "Numbers a finished month's invoice and credit note for exchange fees. A repeat returns the same.")
                        .params(FeePaperRequest.class)
                        .returnsList(Papers.Paper.class)
                        .example(
                                new FeePaperRequest(
                                        new FeeInvoiceQuery("2027-01", "CNY", Invoice.EXAMPLE_REQUEST.buyer()),
                                        Papers.Options.NONE),
                                List.of(Papers.EXAMPLE)),
                this::issue);
        books.follow(this, api);
    }

    private List<Papers.Paper> issue(Caller caller, FeePaperRequest request) {
        FeeInvoiceQuery query = request.invoice();
        return books.atDesk(desk -> desk.issueMonth(
                caller.accountId(),
                new Invoice.Request(query.month(), query.buyer()),
                request.options(),
                Currency.valueOf(query.currency()),
                storedS()));
    }

    private Invoice invoice(Caller caller, FeeInvoiceQuery query) {
        return books.atDesk(desk -> desk.invoice(
                PaperSeries.FEES,
                caller.accountId(),
                new Invoice.Request(query.month(), query.buyer()),
                Currency.valueOf(query.currency()),
                storedS()));
    }

    private long storedS() {
        return TimeUnit.MILLISECONDS.toSeconds(storedVenueMs.getAsLong());
    }

    @Override
    public long storedSequence() {
        return storedEvent.getAsLong();
    }

    @Override
    public long nowS() {
        return TimeUnit.MILLISECONDS.toSeconds(venueMs.getAsLong());
    }

    @Override
    public boolean advance(Transaction sql, long untilSequence) {
        try {
            return tax.advance(sql, untilSequence);
        } catch (UncheckedIOException e) {
            throw RecordsApi.unreadable(e);
        }
    }
}
