package org.calx.finance.units;

import org.calx.finance.state.Document;
import org.calx.finance.state.Pot;

/** A bid for units at a fixed price, whose cash is held in full. */
public final class UnitBid extends Document {
    public long securityId;
    public long units;
    public long priceMicros;

    /** Empty until the exchange has answered. */
    public Pot cash = new Pot();

    @Override
    public boolean isOpen() {
        return units > 0;
    }
}
