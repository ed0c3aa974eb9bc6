package org.calx.broker.core;

import org.calx.broker.money.Amounts;
import org.calx.model.Side;

/** Turns a venue's prices into the instrument's unit and currency, and back. */
public record Conversion(long numerator, long denominator) {
    long toCommon(long venueMicros) {
        return numerator == denominator ? venueMicros : Amounts.floor(venueMicros, numerator, denominator);
    }

    /** The most aggressive price on the venue's tick that does not go through the common price. */
    long toVenue(long commonMicros, Side side, long tickMicros) {
        return tickMicros
                * (side == Side.BUY
                        ? Math.floorDiv(Amounts.floor(commonMicros, denominator, numerator), tickMicros)
                        : Math.ceilDiv(Amounts.ceil(commonMicros, denominator, numerator), tickMicros));
    }
}
