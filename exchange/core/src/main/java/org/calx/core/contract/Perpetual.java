package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.PerpetualTerms;
import org.calx.model.RejectReason;

/** A future on the index itself, without a last day: variation every day, and funding between its holders, which holds its price near the index. */
final class Perpetual implements ContractKind {
    static final Perpetual KIND = new Perpetual();

    private Perpetual() {}

    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        boolean hasNoDays = wanted.firstFixingDay() == PerpetualTerms.NO_DAY
                && wanted.lastFixingDay() == PerpetualTerms.NO_DAY
                && wanted.lastTradingDay() == PerpetualTerms.NO_DAY;
        int limitBps = wanted.perpetual().fundingLimitBps();
        return hasNoDays && NumericBounds.isWithin(limitBps, 1, PerpetualTerms.MOST_BPS)
                ? RejectReason.NONE
                : RejectReason.INVALID_PARAMETER;
    }

    @Override
    public boolean isFunded() {
        return true;
    }

    /** Its last day never comes. */
    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return RejectReason.WRONG_BUSINESS_DATE;
    }

    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.settlementMicros(instrument.instrumentId());
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return 0;
    }
}
