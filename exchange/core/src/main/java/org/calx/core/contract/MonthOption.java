package org.calx.core.contract;

import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.PolicyKind;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;

/**
 * A European option on a month future: its premium is paid at the fill, and after the month has expired it pays in cash what it is worth
 * against the month's final settlement price.
 */
sealed class MonthOption implements ContractKind permits FutureOption {
    static final MonthOption KIND = new MonthOption();

    /** An option has the month and the lot of its underlying, and trades no longer than it. */
    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        OptionTerms terms = wanted.option();
        if (listed.policyKind(wanted.productId()) == PolicyKind.PERCENT) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!listed.exists(terms.underlyingId())) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        InstrumentSpec underlying = listed.spec(terms.underlyingId());
        boolean matches = ContractKind.of(underlying) == MonthFuture.KIND
                && underlying.productId() == wanted.productId()
                && underlying.firstFixingDay() == wanted.firstFixingDay()
                && underlying.lastFixingDay() == wanted.lastFixingDay()
                && underlying.unitsPerLot() == wanted.unitsPerLot()
                && underlying.lastTradingDay() >= wanted.lastTradingDay();
        boolean strike = NumericBounds.isLotValue(terms.strikeMicros(), wanted.unitsPerLot())
                && (terms.strikeMicros() > 0 || listed.productClass(wanted.productId()) == ProductClass.POWER);
        if (terms.type() == null || !matches || !strike || !isMark(wanted.referencePriceMicros())) {
            return RejectReason.INVALID_PARAMETER;
        }
        return listed.isExpired(terms.underlyingId()) ? RejectReason.INSTRUMENT_EXPIRED : RejectReason.NONE;
    }

    @Override
    public boolean mayTradeBelowZero(ProductClass productClass) {
        return false;
    }

    /** A right is never worth less than nothing. */
    @Override
    public boolean isMark(long priceMicros) {
        return priceMicros >= 0;
    }

    @Override
    public int exposedTo(InstrumentSpec instrument) {
        return instrument.option().underlyingId();
    }

    @Override
    public long variationMicros(long worthMicros, long openValueMicros) {
        return 0;
    }

    @Override
    public long finalPaymentMicros(long worthMicros, long openValueMicros) {
        return worthMicros;
    }

    @Override
    public OptionType right(InstrumentSpec instrument) {
        return instrument.option().type();
    }

    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.isExpired(instrument.option().underlyingId()) ? RejectReason.NONE : RejectReason.NOT_SETTLED;
    }

    /** What exercise is worth against the final settlement price of the month. */
    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        OptionTerms terms = instrument.option();
        return terms.type().intrinsic(listed.settlementMicros(terms.underlyingId()), terms.strikeMicros());
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return listed.fixingCount(instrument.option().underlyingId());
    }
}
