package org.calx.core.trading;

import org.calx.core.reference.Instruments;
import org.calx.core.reference.RiskArrays;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.QuoteGroupLimits;

/**
 * How much a lot moves with its market, in ten-thousandths of a lot of the future. A future counts as one. An option counts as what its
 * published losses say: what a third of the scan range down costs more than a third up, as a share of the same of its future. Where
 * one of the two has no such losses it counts as one, or minus one for a put. A spread does not count: its legs move against each other.
 */
final class QuoteDeltas {
    /** The scenarios of a third of the range up and down, each with volatility up and down. */
    private static final int UP = 2;

    private static final int DOWN = 4;
    private static final int SCENARIOS = 16;

    private final Instruments instruments;

    QuoteDeltas(Instruments instruments) {
        this.instruments = instruments;
    }

    long ofLotBps(int instrumentId) {
        if (instruments.spreads().isSpread(instrumentId)) {
            return 0;
        }
        OptionType right = instruments.right(instrumentId);
        if (right == null) {
            return QuoteGroupLimits.LOT_BPS;
        }
        OptionTerms option = instruments.spec(instrumentId).option();
        long sign = right == OptionType.CALL ? 1 : -1;
        long ofFuture = differenceMicros(option.underlyingId());
        long ofOption = sign * differenceMicros(instrumentId);
        if (ofFuture <= 0 || ofOption == 0) {
            return sign * QuoteGroupLimits.LOT_BPS;
        }
        return sign * Math.clamp(ofOption * QuoteGroupLimits.LOT_BPS / ofFuture, 0, QuoteGroupLimits.LOT_BPS);
    }

    /**
     * What a long lot of an option gains when volatility rises by its scan range, in micros: half of what its published losses at an
     * unchanged price differ by. Nothing for what is no option, or has no such losses.
     */
    long vegaOfLotMicros(int instrumentId) {
        long[] losses = instruments.right(instrumentId) == null ? null : published(instrumentId);
        return losses == null ? 0 : (losses[1] - losses[0]) / 2;
    }

    private long[] published(int instrumentId) {
        RiskArrays arrays = instruments.riskArrays();
        long[] losses = arrays.isPublished(instrumentId) ? arrays.published(instrumentId) : null;
        return losses != null && losses.length == SCENARIOS ? losses : null;
    }

    private long differenceMicros(int instrumentId) {
        long[] losses = published(instrumentId);
        return losses == null ? 0 : losses[DOWN] + losses[DOWN + 1] - losses[UP] - losses[UP + 1];
    }
}
