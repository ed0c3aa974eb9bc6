package org.calx.grid.state;

import java.util.Set;
import java.util.TreeSet;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.protocol.Enrolment.GradeClass;

/** An account's standing quote to trade futures at the index together with a lease at the index plus a basis. */
public final class BasisQuote extends Document {
    public String symbol;

    /** Its owner's side of the machines. */
    public OrderSide side;

    public int lots;
    public long basisMicros;
    public GradeClass grade;

    /** Null for any. */
    public String region;

    /** The start of the future's month, when it ends. */
    public long expiresS;

    public boolean isWithdrawn;

    /** The accounts whose futures trade with it the exchange has rejected. */
    public Set<Integer> failedTakers = new TreeSet<>();

    @Override
    public boolean isOpen() {
        return lots > 0 && !isWithdrawn;
    }
}
