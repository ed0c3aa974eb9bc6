package org.calx.records;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.calx.model.Currency;
import org.calx.service.Invoice;
import org.calx.service.ServiceMethods;
import org.calx.service.ServiceRuntime;
import org.calx.service.Vat;
import org.calx.service.internal.IssuedPapers;
import org.calx.service.internal.Papers;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.ServiceApi;
import org.calx.service.store.StoreException;
import org.calx.service.store.Transaction;

/**
 * The data of the tax invoice for an account's exchange fees of a month of venue time.
 *
 * @param storedVenueMs the venue's time up to which the store has all fees
 */
record FeeInvoices(ServiceRuntime runtime, Tiers tiers, Vat tax, LongSupplier storedVenueMs) {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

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
        api.blockingMethod(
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
        IssuedPapers.declare(new ServiceMethods<Transaction>(runtime, api, runtime::transact), sql -> sql);
    }

    private List<Papers.Paper> issue(Caller caller, FeePaperRequest request) {
        Invoice month = invoice(caller, request.invoice());
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(storedVenueMs.getAsLong()), tax.zone());
        return runtime.transact(
                sql -> new Papers(sql, caller.accountId(), today, request.options()).invoices("FEES", month));
    }

    private Invoice invoice(Caller caller, FeeInvoiceQuery query) {
        Invoice.Request request = new Invoice.Request(query.month(), query.buyer());
        long fromMs = tax.start(request.yearMonth()).toEpochMilli();
        long toMs = tax.start(request.yearMonth().plusMonths(1)).toEpochMilli();
        Instant stored = Instant.ofEpochMilli(storedVenueMs.getAsLong());
        try {
            return runtime.read(
                    READ_TIMEOUT,
                    sql -> tax.invoice(
                            "fees",
                            caller.accountId(),
                            request,
                            Currency.valueOf(query.currency()),
                            fees(sql, tiers, caller.accountId(), query.currency(), fromMs, toMs),
                            stored));
        } catch (UncheckedIOException e) {
            throw RecordsApi.unreadable(e);
        } catch (StoreException e) {
            throw ApiError.SERVICE_UNAVAILABLE.because("the store did not answer: " + e.getMessage());
        }
    }

    /** The sum of each type of transaction in a range of venue time, whose end is excluded. */
    static List<Vat.Charged> fees(
            Transaction sql, Tiers tiers, int accountId, String currency, long fromMs, long toMs) {
        Map<String, Long> sums = new TreeMap<>(Comparator.reverseOrder());
        sql.query("""
                SELECT type, SUM(commission_micros) FROM transactions WHERE account_id = ? AND currency = ?
                AND COALESCE(venue_ms, timestamp_ms) >= ? AND COALESCE(venue_ms, timestamp_ms) < ? GROUP BY type""", row -> Map.entry(row.getString(1), row.getLong(2)), accountId, currency, fromMs, toMs)
                .forEach(sum -> sums.put(sum.getKey(), sum.getValue()));
        int timestamp = Tables.TRANSACTIONS.index("timestamp_ms");
        int type = Tables.TRANSACTIONS.index("type");
        int fee = Tables.TRANSACTIONS.index("commission_micros");
        tiers.select(Tables.TRANSACTIONS)
                .equal("account_id", (long) accountId)
                .equal("currency", currency)
                .inSegments("s.max_fee_ms >= ? AND s.min_fee_ms < ?", fromMs, toMs)
                .packedRows(sql, true)
                .filter(row -> PackedTable.feeMs(row, timestamp) >= fromMs && PackedTable.feeMs(row, timestamp) < toMs)
                .forEach(row -> sums.merge((String) row[type], (Long) row[fee], Math::addExact));
        return sums.entrySet().stream()
                .map(sum -> new Vat.Charged(
                        "Exchange fees: " + sum.getKey(), Optional.empty(), Optional.empty(), sum.getValue()))
                .toList();
    }
}
