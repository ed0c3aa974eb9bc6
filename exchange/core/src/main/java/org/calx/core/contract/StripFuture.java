package org.calx.core.contract;

import org.calx.model.Decimals;
import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/**
 * A future on periods that follow each other, together: variation every day, and on its last trading day, before the first period is in
 * delivery, it turns into a future on each of them.
 */
abstract class StripFuture implements ContractKind {
    private final ContractKind kindOfParts;

    /** @param kindOfParts what the futures are that it turns into */
    StripFuture(ContractKind kindOfParts) {
        this.kindOfParts = kindOfParts;
    }

    /** They are listed, follow each other, and make up its days and its lot; it does not trade into them. */
    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        int day = wanted.firstFixingDay();
        int units = 0;
        for (int partId : turnsInto(wanted)) {
            if (!listed.exists(partId)) {
                return RejectReason.UNKNOWN_INSTRUMENT;
            }
            InstrumentSpec part = listed.spec(partId);
            if (ContractKind.of(part) != kindOfParts
                    || part.productId() != wanted.productId()
                    || part.firstFixingDay() != day) {
                return RejectReason.INVALID_PARAMETER;
            }
            if (listed.isExpired(partId)) {
                return RejectReason.INSTRUMENT_EXPIRED;
            }
            day = part.lastFixingDay() + 1;
            units += part.unitsPerLot();
        }
        boolean matches = day == wanted.lastFixingDay() + 1
                && units == wanted.unitsPerLot()
                && wanted.lastTradingDay() < wanted.firstFixingDay();
        return matches ? RejectReason.NONE : RejectReason.INVALID_PARAMETER;
    }

    @Override
    public boolean isFixedByDays() {
        return true;
    }

    /** All of them must be there to be held instead. */
    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        for (int partId : turnsInto(instrument)) {
            if (listed.isExpired(partId)) {
                return RejectReason.INSTRUMENT_EXPIRED;
            }
        }
        return RejectReason.NONE;
    }

    /** What its lot is worth at the last settlement prices of its parts, a unit; rounded to micros, half away from zero. */
    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        long lotMicros = 0;
        for (int partId : turnsInto(instrument)) {
            long units = listed.spec(partId).unitsPerLot();
            lotMicros = Math.addExact(lotMicros, Math.multiplyExact(units, listed.settlementMicros(partId)));
        }
        return Decimals.divideHalfUp(lotMicros, instrument.unitsPerLot());
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return 0;
    }
}
