package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/** A future on the average of a month's fixings: variation every day, final settlement in cash at the average. */
final class MonthFuture implements ContractKind {
    static final MonthFuture KIND = new MonthFuture();

    private MonthFuture() {}

    @Override
    public boolean isFixedByDays() {
        return true;
    }

    @Override
    public boolean settlesOnFixings() {
        return true;
    }

    /** Every fixing of the month must be final, and their average a price that an instrument can have. */
    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        if (MonthAverage.countPreliminary(fixings, instrument) != 0) {
            return RejectReason.NOT_SETTLED;
        }
        if (MonthAverage.count(fixings, instrument) == 0) {
            return RejectReason.FIXING_MISSING;
        }
        long meanMicros = MonthAverage.meanMicros(fixings, instrument);
        return NumericBounds.isLotValue(meanMicros, instrument.unitsPerLot())
                ? RejectReason.NONE
                : RejectReason.INVALID_PARAMETER;
    }

    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return MonthAverage.meanMicros(fixings, instrument);
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return MonthAverage.count(fixings, instrument);
    }
}
