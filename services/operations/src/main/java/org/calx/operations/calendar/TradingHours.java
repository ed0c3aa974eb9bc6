package org.calx.operations.calendar;

import java.time.LocalTime;

/**
 * Hours of trading on a market's own clock. One that opens no earlier in the day than it closes opens on the calendar day
 * before its business date: 17:00 to 16:00 is 23 hours.
 *
 * @param opens beginning of continuous trading
 * @param settlement beginning of the settlement window
 * @param closes end of trading
 */
public record TradingHours(LocalTime opens, LocalTime settlement, LocalTime closes) {

    /** @throws IllegalArgumentException if the settlement window does not begin between opening and close */
    public TradingHours {
        boolean isWithin = opens.isBefore(closes)
                ? !settlement.isBefore(opens) && !settlement.isAfter(closes)
                : !settlement.isBefore(opens) || !settlement.isAfter(closes);
        if (!isWithin) {
            throw new IllegalArgumentException(
                    "the settlement window begins at " + settlement + ", not between " + opens + " and " + closes);
        }
    }

    /** Whether trading begins on the calendar day before the business date. */
    boolean beginsTheDayBefore() {
        return !opens.isBefore(closes);
    }
}
