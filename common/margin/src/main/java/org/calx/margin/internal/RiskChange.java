package org.calx.margin.internal;

import org.calx.model.InstrumentSpec;
import org.calx.model.Side;

/** What the fill of one order would do to an account's risk. Reusable. */
public final class RiskChange {
    private long releasedMicros;
    private long exposedUnits;
    private long protectedUnits;

    /** Starts a comparison. */
    public void begin() {
        releasedMicros = 0;
        exposedUnits = 0;
        protectedUnits = 0;
    }

    /** Adds one of the order's products, as it is now or as it would be after the fill. */
    public void add(NetPosition position, boolean isFilled) {
        int sign = isFilled ? -1 : 1;
        releasedMicros += sign * position.worstMicros();
        exposedUnits -= sign * position.nakedUnits(NetMonth.Protection.HELD);
        protectedUnits += sign * position.nakedUnits(NetMonth.Protection.HELD_OR_BID);
    }

    /** By how much the stress loss falls; negative if it rises. */
    public long releasedMicros() {
        return releasedMicros;
    }

    /** Whether the stress loss rises, or the order sells an option that protects other lots. */
    public boolean raisesRisk(InstrumentSpec instrument) {
        return releasedMicros < 0 || instrument.isOption() && exposedUnits > 0;
    }

    /**
     * Whether the order releases more than it costs, or buys options of which each protects a lot that has no protection yet.
     *
     * @param costMicros the immediate loss of the order and of the product's working orders, which may claim the same release
     */
    public boolean lowersRisk(InstrumentSpec instrument, Side side, long lots, long costMicros) {
        return releasedMicros > costMicros && !raisesRisk(instrument)
                || instrument.isOption() && side == Side.BUY && protectedUnits >= lots * instrument.unitsPerLot();
    }
}
