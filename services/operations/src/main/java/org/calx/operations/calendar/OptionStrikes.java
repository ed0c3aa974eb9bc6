package org.calx.operations.calendar;

import java.util.List;
import java.util.stream.LongStream;

/**
 * Which options on a product's months are listed: calls and puts at strikes around the money. As the money moves, more are added; none
 * leaves before its month expires.
 *
 * @param months that have options, from the front month on; 0 for none
 * @param eachSide strikes below and above the one nearest to the money
 * @param stepMicros distance of two strikes, micros per unit, above 0
 */
public record OptionStrikes(int months, int eachSide, long stepMicros) {
    /** No options. */
    public static final OptionStrikes NONE = new OptionStrikes(0, 0, 1);
    /** Most months with options. */
    public static final int MOST_MONTHS = 12;
    /** Most strikes below or above the money. */
    public static final int MOST_EACH_SIDE = 25;

    /** How many times the strikes of one date a month may come to have. */
    private static final int GROWTH = 4;

    public OptionStrikes {
        boolean isWithin = months >= 0 && months <= MOST_MONTHS && eachSide >= 0 && eachSide <= MOST_EACH_SIDE;
        if (!isWithin || stepMicros < 1) {
            throw new IllegalArgumentException("months, strikes or their step are out of range");
        }
    }

    /** Strikes above 0 around a price, the lowest first, micros per unit. */
    public List<Long> around(long moneyMicros) {
        long nearest = Math.floorDiv(moneyMicros + stepMicros / 2, stepMicros);
        return LongStream.rangeClosed(nearest - eachSide, nearest + eachSide)
                .filter(step -> step > 0)
                .mapToObj(step -> step * stepMicros)
                .toList();
    }

    /** Most options that a month ever has. */
    public int mostOptions() {
        return 2 * (2 * eachSide + 1) * GROWTH;
    }
}
