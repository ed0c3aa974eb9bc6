package org.calx.grid.state;

import org.calx.grid.api.Hedging.ConversionState;
import org.calx.grid.protocol.Enrolment.GradeClass;

/** An exchange for physical. Its account took the quote. */
public final class Conversion extends Document {
    public ConversionState state = ConversionState.PENDING;
    public long quoteId;

    /** Who rents the machines and sells the futures. */
    public int buyer;

    public int seller;
    public String symbol;
    public int lots;
    public long indexMicros;
    public long basisMicros;

    /** The rate of VAT that its lease's price adds to index and basis, in hundredths of a percent; null for a deal of release 0.6 or earlier. */
    public Long taxBps;

    /** The mean price of the futures that the buyer closes; null if it has none. */
    public Long buyerHedgeMicros;

    public Long sellerHedgeMicros;
    public long leaseId;
    public long clusterId;
    public GradeClass grade;
    public long startS;
    public long endS;

    /** The hours of a lot, where the lease has others because it joins two months; otherwise 0. */
    public long lotHours;

    /** The deadline for rent that is still to be held; 0 if there is none. */
    public long dueByS;

    /** When that rent is next asked for; 0 before the futures trade. */
    public long collectS;

    /** The provider's deposit as a share of the rent; 0 for none. */
    public int depositPercent;

    /** What the exchange holds of that, until the lease's contract has it. */
    public long depositMicros;

    /** Why it was rejected; null if it was not. */
    public String reason;

    @Override
    public boolean isOpen() {
        return state == ConversionState.PENDING || state == ConversionState.DONE && dueByS > 0;
    }

    @Override
    public int counterparty() {
        return accountId == buyer ? seller : buyer;
    }
}
