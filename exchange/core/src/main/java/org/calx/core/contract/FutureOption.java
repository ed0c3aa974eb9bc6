package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.RejectReason;

/** An option that is exercised into its month future, before that month begins. What is not exercised ends without value. */
public final class FutureOption extends MonthOption {
    /** The kind. */
    public static final ContractKind INTO_FUTURE = new FutureOption();

    private FutureOption() {}

    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        boolean endsFirst = wanted.lastTradingDay() < wanted.firstFixingDay()
                && wanted.lastTradingDay() < listed.spec(exposedTo(wanted)).lastTradingDay();
        return endsFirst ? RejectReason.NONE : RejectReason.INVALID_PARAMETER;
    }

    /** The future's settlement price says what is in the money. */
    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.settledDay(exposedTo(instrument)) >= instrument.lastTradingDay()
                ? RejectReason.NONE
                : RejectReason.NOT_SETTLED;
    }

    /** One that nobody has expired while there was a future pays in cash. */
    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.isExpired(exposedTo(instrument)) ? super.finalPriceMicros(instrument, listed, fixings) : 0;
    }
}
