package org.calx.operations.calendar;

import java.util.List;

/**
 * Which spreads of a product are listed.
 *
 * @param months that have a spread with the month after them, from the front month on; 0 for none
 * @param against products against whose same months these months trade, by code
 */
public record SpreadMonths(int months, List<String> against) {
    /** No spreads. */
    public static final SpreadMonths NONE = new SpreadMonths(0, List.of());

    /** Most products that a product trades against. */
    public static final int MOST_AGAINST = 3;

    public SpreadMonths {
        against = List.copyOf(against);
        if (months < 0 || months > MonthsAhead.MOST || against.size() > MOST_AGAINST) {
            throw new IllegalArgumentException("months or products are out of range");
        }
    }
}
