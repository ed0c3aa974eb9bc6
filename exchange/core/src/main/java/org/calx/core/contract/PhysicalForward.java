package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;

/** A future on computing that ends before its period: its holders then deliver and take whole GPUs around the clock, at its last settlement price. */
public final class PhysicalForward implements ContractKind {
    /** The kind. */
    public static final ContractKind KIND = new PhysicalForward();

    private PhysicalForward() {}

    /** Hours of the period, whose days are those of UTC. */
    public static int hours(InstrumentSpec forward) {
        return 24 * (forward.lastFixingDay() - forward.firstFixingDay() + 1);
    }

    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        boolean canBeDelivered = listed.productClass(wanted.productId()) == ProductClass.COMPUTE
                && wanted.lastTradingDay() < wanted.firstFixingDay()
                && wanted.unitsPerLot() % hours(wanted) == 0;
        return canBeDelivered ? RejectReason.NONE : RejectReason.INVALID_PARAMETER;
    }

    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.settledDay(instrument.instrumentId()) >= instrument.lastTradingDay()
                ? RejectReason.NONE
                : RejectReason.NOT_SETTLED;
    }

    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return Math.max(0, listed.settlementMicros(instrument.instrumentId()));
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return 0;
    }
}
