package org.calx.grid;

import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.listing;
import static org.calx.service.ServiceMethods.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.grid.internal.UsageMonths;
import org.calx.grid.state.Grid;
import org.calx.service.Invoice;
import org.calx.service.ServiceMethods;
import org.calx.service.Vat;
import org.calx.service.internal.IssuedPapers;
import org.calx.service.internal.Papers;
import org.calx.service.internal.Papers.Paper;
import org.calx.service.method.Access;
import org.calx.service.method.Caller;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;

/** The venue's commission, and the numbered papers of a month. */
record PaperMethods(GridService service, ServiceMethods<Grid> methods) {
    record CommissionRate(
            @Field("The venue's share of what sellers are paid for usage. Every price includes it.")
            BigDecimal percent) {}

    record PaperRequest(
            @JsonUnwrapped Invoice.Request invoice,
            @JsonUnwrapped Papers.Options options) {}

    void declare() {
        methods.inMemory(
                query(
                        "get_commission",
                        Access.PUBLIC,
                        "Returns the commission on new rentals and resales.",
                        new NoParams(),
                        new CommissionRate(new BigDecimal("2.50"))),
                (_, _) -> new CommissionRate(service.grid.commission.percent()));
        methods.stored(
                listing(
                        command(
                                "issue_papers",
                                Access.MANAGE,
                                "Numbers a finished month's invoices, credit note and payout statement. A repeat returns the same."),
                        new PaperRequest(Invoice.EXAMPLE_REQUEST, Papers.Options.NONE),
                        Papers.EXAMPLE),
                this::issue);
        IssuedPapers.declare(methods, Grid::sql);
    }

    private List<Paper> issue(Grid grid, Caller caller, PaperRequest asked) {
        Invoice.Request request = asked.invoice();
        int accountId = caller.accountId();
        Vat none = Vat.none(grid.settings.issuer());
        Vat vat = grid.vat.orElse(none);
        Instant now = Instant.ofEpochSecond(grid.nowS());
        Papers papers = new Papers(grid.sql(), accountId, LocalDate.ofInstant(now, vat.zone()), asked.options());
        List<Paper> issued = new ArrayList<>(papers.invoices("RENT", service.bills.invoice(accountId, request)));
        long commissionMicros = monthMicros(grid, "commission", accountId, request.yearMonth());
        long earnedMicros = monthMicros(grid, "earning", accountId, request.yearMonth());
        if (commissionMicros == 0 && earnedMicros == 0) {
            return issued;
        }
        // Earnings are kept by UTC month, whatever the tax zone.
        List<Vat.Charged> payout = new ArrayList<>();
        List<Vat.Charged> commission = new ArrayList<>();
        long restMicros = earnedMicros + commissionMicros;
        long restCommissionMicros = commissionMicros;
        for (UsageMonths.Part part : new UsageMonths(grid.sql(), accountId, request.yearMonth()).parts()) {
            payout.add(line("Rent for usage: " + part.month(), part.micros()));
            payout.add(line("Commission for usage: " + part.month(), -part.commissionMicros()));
            commission.add(line("Commission for usage: " + part.month(), part.commissionMicros()));
            restMicros -= part.micros();
            restCommissionMicros -= part.commissionMicros();
        }
        payout.add(line("Rent and fees, less refunds and cover", restMicros));
        payout.add(line("Commission", -restCommissionMicros));
        commission.add(line("Commission on rentals and resales", restCommissionMicros));
        issued.addAll(papers.payout(new Vat(none.rate(), none.zone(), vat.seller())
                .invoice("payout", accountId, request, grid.settings.currency(), payout, now)));
        issued.addAll(papers.invoices(
                "COMMISSION",
                vat.invoice("commission", accountId, request, grid.settings.currency(), commission, now)));
        return issued;
    }

    private static long monthMicros(Grid grid, String table, int accountId, YearMonth month) {
        return grid.sql()
                .number(
                        "SELECT micros FROM " + table + " WHERE account = ? AND month = ?",
                        accountId,
                        month.toString());
    }

    private static Vat.Charged line(String item, long micros) {
        return new Vat.Charged(item, Optional.empty(), Optional.empty(), micros);
    }
}
