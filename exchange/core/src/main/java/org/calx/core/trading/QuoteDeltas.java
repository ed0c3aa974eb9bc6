package org.calx.core.trading;

import org.calx.core.reference.Instruments;
import org.calx.core.reference.RiskArrays;
import org.calx.model.LotExposure;
import org.calx.model.OptionType;

/** The {@link LotExposure} of listed instruments, by their published risk arrays. Counting a fill allocates nothing. */
final class QuoteDeltas {
    private final Instruments instruments;

    QuoteDeltas(Instruments instruments) {
        this.instruments = instruments;
    }

    long ofLotBps(int instrumentId) {
        if (instruments.spreads().isSpread(instrumentId)) {
            return LotExposure.SPREAD.deltaBps();
        }
        OptionType right = instruments.right(instrumentId);
        if (right == null) {
            return LotExposure.FUTURE.deltaBps();
        }
        int futureId = instruments.spec(instrumentId).option().underlyingId();
        long optionMicros = LotExposure.differenceMicros(published(instrumentId));
        return LotExposure.optionDeltaBps(right, optionMicros, LotExposure.differenceMicros(published(futureId)));
    }

    long vegaOfLotMicros(int instrumentId) {
        return instruments.right(instrumentId) == null ? 0 : LotExposure.optionVegaMicros(published(instrumentId));
    }

    /** Valid until the next call. */
    private long[] published(int instrumentId) {
        RiskArrays arrays = instruments.riskArrays();
        return arrays.isPublished(instrumentId) ? arrays.published(instrumentId) : null;
    }
}
