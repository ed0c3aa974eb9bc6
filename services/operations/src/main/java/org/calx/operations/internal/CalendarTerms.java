package org.calx.operations.internal;

import java.time.LocalDate;
import java.util.Optional;

/**
 * How far a market's calendar reaches, and how its contracts expire.
 *
 * @param lastDate the last date whose holidays are known, after which the market does not open; empty for no end
 * @param expiresAtClose whether contracts expire under the business date of their last trading day, before the market opens again
 */
public record CalendarTerms(Optional<LocalDate> lastDate, boolean expiresAtClose) {
    /** No end, and a contract expires after the first close at which it can. */
    public static final CalendarTerms DEFAULT = new CalendarTerms(Optional.empty(), false);

    /** Whether the calendar says if the market trades on a date. */
    public boolean covers(LocalDate date) {
        return lastDate.filter(date::isAfter).isEmpty();
    }
}
