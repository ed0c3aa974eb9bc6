package org.calx.margin.internal;

import java.util.ArrayList;
import java.util.List;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;

/**
 * What settles on one month's price. Its loss is piecewise linear in that price, so the worst case lies at an end of a range or at the
 * strike of a long option. Directions are +1 for a rise and −1 for a fall. Reusable.
 */
final class NetMonth {
    static final long UNBOUNDED = StressLoss.MAX_MICROS;

    InstrumentSpec future;
    private final List<Line> lines = new ArrayList<>();
    private int size;
    private long priceMicros;
    private boolean canBeNegative;

    // The last stress.
    private int direction;
    private long startMicros;
    private long endMicros;
    private long grossMicros;
    private long leftMicros;
    private long contractUnits;

    /** How the lines are valued. */
    private enum Basis {
        /** Futures from the month's price; a short option costs at least its present value. */
        STRESS,
        /** Futures from the month's price; options at their payout. */
        PAYOUT,
        /** The same with years and quarters from their own prices, which is exact only in the sum of their months. */
        OWN_PRICES
    }

    /** A holding, with the lowest and highest signed units that fills could make of it. */
    private static final class Line {
        private OptionTerms option;
        private boolean offsets;
        private long priceMicros;
        private long lowUnits;
        private long highUnits;

        private long optionUnits() {
            return offsets ? lowUnits : Math.min(0, lowUnits);
        }

        private boolean paysAfter(int move) {
            return (option.type() == OptionType.CALL) == (move > 0);
        }
    }

    void begin(InstrumentSpec newFuture, long newPriceMicros, boolean hasNegativePrices) {
        future = newFuture;
        priceMicros = newPriceMicros;
        canBeNegative = hasNegativePrices;
        size = 0;
    }

    /**
     * Adds a holding.
     *
     * @param option null for a future
     * @param offsets whether a long option lasts until the month settles
     */
    void add(OptionTerms option, boolean offsets, long ownPriceMicros, long lowLots, long highLots) {
        if (size == lines.size()) {
            lines.add(new Line());
        }
        Line line = lines.get(size++);
        line.option = option;
        line.offsets = offsets;
        line.priceMicros = ownPriceMicros;
        line.lowUnits = lowLots * future.unitsPerLot();
        line.highUnits = highLots * future.unitsPerLot();
    }

    /** The worst loss on the way to a stressed price; never negative. */
    long stress(StressLoss move, int newDirection) {
        direction = newDirection;
        startMicros = direction > 0 ? move.highStartMicros : move.lowStartMicros;
        endMicros = direction > 0 ? move.highMicros : move.lowMicros;
        contractUnits = 0;
        grossMicros = worstMicros(0);
        if (grossMicros > 0 && (size > 1 || lines.getFirst().option != null)) {
            grossMicros = Math.clamp(largestMicros(Basis.PAYOUT), 0, grossMicros);
        }
        leftMicros = grossMicros;
        return grossMicros;
    }

    /** Offsets the last stress by a contract's units that gain in it, up to its security, and returns the offset. */
    long offset(long units, long securityMicros) {
        contractUnits += units;
        long micros = Math.clamp(
                Math.min(grossMicros - worstMicros(units), leftMicros - worstMicros(contractUnits)), 0, securityMicros);
        leftMicros -= micros;
        return micros;
    }

    private long worstMicros(long gainingUnits) {
        long worst = Math.max(stressedMicros(priceMicros, gainingUnits), stressedMicros(endMicros, gainingUnits));
        if (gainingUnits > 0) {
            worst = Math.max(worst, stressedMicros(startMicros, gainingUnits));
        }
        for (int i = 0; i < size; i++) {
            Line line = lines.get(i);
            if (line.option != null && line.optionUnits() > 0) {
                long strikeMicros = line.option.strikeMicros();
                if (direction * (strikeMicros - priceMicros) > 0 && direction * (endMicros - strikeMicros) > 0) {
                    worst = Math.max(worst, stressedMicros(strikeMicros, gainingUnits));
                }
            }
        }
        return Math.max(0, worst);
    }

    private long stressedMicros(long finalMicros, long gainingUnits) {
        return lossMicros(finalMicros, Basis.STRESS)
                - StressLoss.times(gainingUnits, direction * (finalMicros - startMicros));
    }

    /** The largest loss at any final price, negative for a certain gain; or {@link #UNBOUNDED}. */
    long largestMicros() {
        return largestMicros(Basis.OWN_PRICES);
    }

    private long largestMicros(Basis basis) {
        if (nakedUnits(1, Protection.LASTING) > 0 || canBeNegative && nakedUnits(-1, Protection.LASTING) > 0) {
            return UNBOUNDED;
        }
        long largest = lossMicros(0, basis);
        for (int i = 0; i < size; i++) {
            Line line = lines.get(i);
            if (line.option != null && line.optionUnits() > 0) {
                largest = Math.max(largest, lossMicros(line.option.strikeMicros(), basis));
            }
        }
        return largest;
    }

    /** Which long options count as protection. */
    enum Protection {
        LASTING,
        HELD,
        HELD_OR_BID
    }

    /** The units that go on losing beyond the last strike in a direction; never negative. */
    long nakedUnits(int move, Protection protection) {
        long units = 0;
        for (int i = 0; i < size; i++) {
            Line line = lines.get(i);
            if (line.option == null) {
                units += move > 0 ? -line.lowUnits : line.highUnits;
            } else if (line.paysAfter(move)) {
                units -= switch (protection) {
                    case LASTING -> line.optionUnits();
                    case HELD -> line.lowUnits;
                    case HELD_OR_BID -> line.highUnits;
                };
            }
        }
        return Math.max(0, units);
    }

    private long lossMicros(long finalMicros, Basis basis) {
        long losses = 0;
        long gains = 0;
        for (int i = 0; i < size; i++) {
            Line line = lines.get(i);
            long unitMicros;
            long gainingUnits;
            if (line.option == null) {
                long riseMicros = finalMicros - (basis == Basis.OWN_PRICES ? line.priceMicros : priceMicros);
                unitMicros = Math.abs(riseMicros);
                gainingUnits = riseMicros > 0 ? line.lowUnits : -line.highUnits;
            } else {
                // Equity does not count options, so their whole payout is gained or lost.
                gainingUnits = line.optionUnits();
                unitMicros = Math.max(
                        line.option.type().intrinsic(finalMicros, line.option.strikeMicros()),
                        basis == Basis.STRESS && gainingUnits < 0 ? line.priceMicros : 0);
            }
            losses = StressLoss.plus(losses, StressLoss.times(-gainingUnits, unitMicros));
            gains = StressLoss.plus(gains, StressLoss.times(gainingUnits, unitMicros));
        }
        return losses == UNBOUNDED ? UNBOUNDED : losses - gains;
    }
}
