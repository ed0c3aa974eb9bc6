package org.calx.finance.delivery;

import java.util.List;
import java.util.Set;
import org.calx.finance.api.Covering.DealState;
import org.calx.finance.api.Covering.ReceivableQuote;
import org.calx.finance.api.Covering.ReceivableTerms;
import org.calx.finance.api.Covering.ReceivableView;
import org.calx.finance.credit.Title;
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

    /** The part of what is collected that came straight from escrow. */
    public long directMicros;

    /** What the delivery had paid to earlier investors at the sale. */
    public long assignedBeforeMicros;

    /** The total that the compute market leaves to this service to collect. */
    public long leftMicros;

    /** Whether it stays on its GPUs when their title changes hands. Sales of earlier releases have no such term. */
    public boolean followsGpus;

    /** A GPU of each title on which it does not: one that was another's at the sale, or under a loan of an earlier release. */
    public List<String> exemptUuids = List.of();

    /** The GPUs that earn it; until the compute market has named them, and for a delivery, all of the seller's of that model. */
    public List<String> uuids = List.of();

    /** Whether the compute market has named them. */
    public boolean isLocated;

    /** When it was sold; 0 for an offer, and for a sale of an earlier release. */
    public long soldS;

    /** The lease's end at the sale. */
    public long endS;

    /** Since when it has had arrears that make a default; 0 if it has none. */
    public long overdueS;

    /** Whether the seller's declared default has ended with a loss, so that only the GPUs' rent pays it. */
    public boolean isDischarged;

    /** What is earned and has not reached the investor. */
    public long arrearsMicros() {
        return earnedMicros - collectedMicros;
    }

    /** What the investor can still get. */
    public long remainingMicros() {
        return faceMicros() - collectedMicros - writtenOffMicros;
    }

    /** The part of that which rests on some titles. */
    public long microsOn(List<Title> titles) {
        Set<String> own = Set.copyOf(uuids);
        long gpus = titles.stream()
                .filter(title -> title.hasBelongedTo(accountId))
                .flatMap(title -> title.uuids.stream())
                .filter(own::contains)
                .count();
        return gpus == 0 ? 0 : Money.share(remainingMicros(), gpus, own.size());
    }

    /** The arrears that may be taken from the seller's cash now. */
    public long collectableMicros() {
        return isDischarged
                ? 0
                : isOfLease()
                        ? Math.clamp(leftMicros - collectedMicros + directMicros, 0, arrearsMicros())
                        : arrearsMicros();
    }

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
