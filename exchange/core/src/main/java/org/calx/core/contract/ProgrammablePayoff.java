package org.calx.core.contract;

import org.calx.core.event.ExchangeEvents;
import org.calx.model.InstrumentSpec;
import org.calx.model.PayoffRun;
import org.calx.model.PayoffTerms;
import org.calx.model.PolicyKind;
import org.calx.model.ProductClass;
import org.calx.model.RejectReason;

/**
 * A capped payout that a user's module computes. The premium is paid at the fill, and the module runs once, at expiry. Whatever it does,
 * the result is one price from 0 to the cap, at which positions settle as an option's do.
 */
final class ProgrammablePayoff implements ContractKind {
    static final ProgrammablePayoff KIND = new ProgrammablePayoff();

    private ProgrammablePayoff() {}

    @Override
    public RejectReason checkListing(InstrumentSpec wanted, ListedContracts listed) {
        PayoffTerms terms = wanted.payoff();
        boolean isValid = wanted.lastTradingDay() <= wanted.lastFixingDay()
                && listed.policyKind(wanted.productId()) != PolicyKind.PERCENT
                && NumericBounds.isWithin(terms.capMicros(), 1, NumericBounds.MAX_LOT_VALUE_MICROS)
                && NumericBounds.isWithin(terms.fallbackMicros(), 0, terms.capMicros())
                && NumericBounds.isWithin(wanted.referencePriceMicros(), 0, terms.capMicros())
                && NumericBounds.isWithin(terms.fuel(), 1, PayoffTerms.MAX_FUEL);
        if (!isValid) {
            return RejectReason.INVALID_PARAMETER;
        }
        return listed.payoffModules().has(terms.module()) ? RejectReason.NONE : RejectReason.UNKNOWN_PAYOFF_CODE;
    }

    @Override
    public boolean mayTradeBelowZero(ProductClass productClass) {
        return false;
    }

    @Override
    public boolean isMark(long priceMicros) {
        return priceMicros >= 0;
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
    public boolean settlesOnFixings() {
        return true;
    }

    /** Every fixing of both indexes must be final. */
    @Override
    public RejectReason checkExpiry(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        int secondId = instrument.payoff().secondProductId();
        if (MonthAverage.countPreliminary(fixings, instrument) != 0
                || fixings.countPreliminary(secondId, instrument.firstFixingDay(), instrument.lastFixingDay()) != 0) {
            return RejectReason.NOT_SETTLED;
        }
        return MonthAverage.count(fixings, instrument) == 0 ? RejectReason.FIXING_MISSING : RejectReason.NONE;
    }

    @Override
    public long finalPriceMicros(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return instrument.payoff().payoutMicros(run(instrument, listed, fixings));
    }

    @Override
    public long fixFinalPriceMicros(
            InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings, ExchangeEvents events) {
        PayoffRun run = run(instrument, listed, fixings);
        events.payoffEvaluated(instrument.instrumentId(), run.outcome(), run.resultMicros(), run.fuelUsed());
        return instrument.payoff().payoutMicros(run);
    }

    private static PayoffRun run(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        PayoffTerms terms = instrument.payoff();
        return listed.payoffModules()
                .run(
                        terms,
                        series(instrument, instrument.productId(), fixings),
                        series(instrument, terms.secondProductId(), fixings));
    }

    private static long[] series(InstrumentSpec instrument, int productId, FixingHistory fixings) {
        long[] series = new long[fixings.count(productId, instrument.firstFixingDay(), instrument.lastFixingDay())];
        int next = 0;
        for (int day = instrument.firstFixingDay(); next < series.length; day++) {
            if (fixings.count(productId, day, day) != 0) {
                series[next++] = fixings.sumMicros(productId, day, day);
            }
        }
        return series;
    }

    @Override
    public int finalFixings(InstrumentSpec instrument, ListedContracts listed, FixingHistory fixings) {
        return MonthAverage.count(fixings, instrument);
    }
}
