package org.calx.grid.money.journal;

import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Commission;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.internal.tax.TaxRate;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxTerms;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Period;
import org.jspecify.annotations.NullMarked;

/**
 * A charge for stored files. The venue sells these itself, whatever its role in rentals.
 *
 * @param micros with the tax of the terms
 */
@NullMarked
public record StorageSale(int accountId, long micros, TaxTerms terms) {
    /** Prices an amount that includes one rate of VAT at the rate that an account pays now. */
    public static StorageSale of(
            Transactions transactions, TaxRules rules, long nowS, int accountId, long agreedMicros, long agreedBps) {
        TaxTerms terms = rules.sale(new DealRates(transactions, rules, nowS).details(accountId), nowS);
        return new StorageSale(accountId, new TaxRate(agreedBps).convertMicros(agreedMicros, terms.included()), terms);
    }

    /** Posts and bills it, for a period's GB-seconds. It needs a transaction. */
    public void post(GridJournal journal, Period period) {
        Posting posting = journal.begin(GridEntryType.STORAGE, new DealId(GridDeals.ACCOUNT, accountId));
        posting.storageSale = this;
        posting.during(period)
                .owe(new Flow(Purpose.USAGE, accountId, Commission.PAYEE_ID, Flow.Booking.VENUE_SALE), micros)
                .post();
    }
}
