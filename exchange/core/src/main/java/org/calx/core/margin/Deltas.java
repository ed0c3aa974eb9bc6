package org.calx.core.margin;

import org.calx.core.reference.Instruments;
import org.calx.margin.OptionValue;
import org.calx.model.OptionType;

/** The least and the most delta of positions that fills could make, in lots: of an option from none to all of its lots, of a payoff none. */
final class Deltas {
    private final Instruments instruments;

    Deltas(Instruments instruments) {
        this.instruments = instruments;
    }

    long low(int instrumentId, long lowLots, long highLots) {
        if (instruments.row(instrumentId).capMicros() != 0) {
            return 0;
        }
        OptionType right = instruments.right(instrumentId);
        return right == null ? lowLots : OptionValue.lowDelta(right, lowLots, highLots);
    }

    long high(int instrumentId, long lowLots, long highLots) {
        if (instruments.row(instrumentId).capMicros() != 0) {
            return 0;
        }
        OptionType right = instruments.right(instrumentId);
        return right == null ? highLots : OptionValue.highDelta(right, lowLots, highLots);
    }
}
