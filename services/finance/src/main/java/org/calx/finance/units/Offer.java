package org.calx.finance.units;

import org.calx.finance.state.Document;

/** Units for sale at a fixed price. They stay with the seller until they are paid for. */
public final class Offer extends Document {
    public long securityId;
    public long units;
    public long priceMicros;

    @Override
    public boolean isOpen() {
        return units > 0;
    }
}
