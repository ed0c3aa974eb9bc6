package org.calx.grid.money;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.ProviderTax;
import org.calx.grid.state.Grid;
import org.calx.service.internal.tax.BillingRegister;
import org.calx.service.internal.tax.PaperSeries;
import org.calx.service.internal.tax.TaxEntry;
import org.calx.service.internal.tax.TaxEntry.Heading;
import org.calx.service.internal.tax.TaxEntry.Posting;
import org.calx.service.internal.tax.TaxLedger;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxRules.Role;
import org.calx.service.internal.tax.TaxTerms;

/** What sellers earn, with the lines of their payout statements and of their invoices for the commission. */
record Earnings(Grid grid) {
    static final String RENT = "Rent and fees, less refunds and cover";
    static final String COMMISSION = "Commission";
    static final String INVOICED_COMMISSION = "Commission on rentals and resales";
    static final String RENT_OF_MONTH = "Rent for usage: ";
    static final String COMMISSION_OF_MONTH = "Commission for usage: ";

    /** Adds to the total of this UTC month, and to a line of the payout statement. */
    void add(int accountId, String item, long micros) {
        grid.sql()
                .update(
                        "INSERT INTO earning VALUES (?, ?, ?) ON CONFLICT (account, month) DO UPDATE SET micros = earning.micros + excluded.micros",
                        accountId,
                        YearMonth.from(Instant.ofEpochSecond(grid.nowS()).atOffset(ZoneOffset.UTC))
                                .toString(),
                        micros);
        enter(
                new Heading(accountId, PaperSeries.PAYOUT, grid.settings.currency(), 0, TaxTerms.NONE, Posting.NONE),
                item,
                micros);
    }

    /** Shows on both statements what one account bears for another, so that each one's papers add up to its cash. */
    void move(int fromId, int toId, String item, long micros) {
        if (micros != 0 && fromId != toId) {
            add(fromId, item, -micros);
            add(toId, item, micros);
        }
    }

    /** Takes the commission on a payment for usage. Usage that ran wholly in another month gets lines that name it. */
    void takeCommission(int accountId, PaymentCause usage, long paidMicros, long commissionMicros) {
        TaxRules rules = grid.taxRules;
        YearMonth month = YearMonth.from(rules.date(usage.fromS()));
        boolean isEarlier = usage.toS() <= rules.startS(month.plusMonths(1))
                && !month.equals(YearMonth.from(rules.date(grid.nowS())));
        if (isEarlier) {
            add(accountId, RENT, -paidMicros);
            add(accountId, RENT_OF_MONTH + month, paidMicros);
        }
        if (commissionMicros == 0) {
            return;
        }
        add(accountId, isEarlier ? COMMISSION_OF_MONTH + month : COMMISSION, -commissionMicros);
        // A principal's commission is its margin, and so on no invoice.
        if (!rules.is(Role.PRINCIPAL)) {
            TaxTerms terms = rules.sale(new BillingRegister(grid.sql()).of(accountId), usage.fromS());
            enter(
                    new Heading(
                            accountId,
                            PaperSeries.COMMISSION,
                            grid.settings.currency(),
                            0,
                            terms,
                            Posting.COMMISSION.under(terms)),
                    isEarlier ? COMMISSION_OF_MONTH + month : INVOICED_COMMISSION,
                    commissionMicros);
        }
    }

    /** Takes the result of {@link ProviderTax#take} off a provider's earnings, and returns it. */
    long keepTax(int accountId, long commissionMicros, long maxMicros) {
        long micros = new ProviderTax(grid).take(accountId, commissionMicros, maxMicros);
        if (micros != 0) {
            add(accountId, "VAT kept back", -micros);
        }
        return micros;
    }

    private void enter(Heading heading, String item, long micros) {
        new TaxLedger(grid.sql()).add(new TaxEntry(heading, item, micros), grid.taxRules.date(grid.nowS()));
    }
}
