package org.calx.finance.delivery;

import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.Covering.ReceivableQuote;
import org.calx.finance.api.Covering.ReceivableTerms;
import org.calx.finance.api.Covering.ReceivableView;
import org.calx.finance.state.Document;
import org.calx.finance.state.Money;

/** The next payments of a delivery or a lease, up to a face value. Its account is the provider, and its counterparty the investor. */
public final class Receivable extends Document {
    public DealState state = DealState.OFFERED;
    public ReceivableTerms terms;
    public ReceivableQuote quote;

    /** The {@link LeaseContract} whose rent is sold, in which case the terms name no delivery; otherwise 0. */
    public long leaseId;

    public long priceMicros;

    /** What the delivery had paid at the sale. */
    public long paidBeforeMicros;

    /** What it has paid since, up to the face value. */
    public long earnedMicros;

    public long collectedMicros;
    public long writtenOffMicros;

    /** Whether a collection is in flight. */
    public boolean collecting;

    @Override
    public boolean isOpen() {
        return state.compareTo(DealState.ACTIVE) <= 0;
    }

    /** Whether it sells rent, not a delivery's payments. */
    public boolean isOfLease() {
        return leaseId != 0;
    }

    long faceMicros() {
        return Money.micros(terms.face());
    }

    /** What its parties see. */
    public ReceivableView view() {
        return new ReceivableView(
                id,
                state,
                accountId,
                otherSide(),
                terms,
                quote,
                Money.decimal(priceMicros),
                Money.decimal(collectedMicros),
                Money.decimal(earnedMicros - collectedMicros),
                Money.decimal(writtenOffMicros));
    }
}
