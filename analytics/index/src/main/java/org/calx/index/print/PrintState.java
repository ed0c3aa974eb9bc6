package org.calx.index.print;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** What a print may still become. */
public enum PrintState {
    /** Printed at 20:00 of its day, in UTC unless the venue has another time zone; may be corrected. */
    PRELIMINARY,
    /** Replaces a preliminary print of another value. */
    CORRECTION,
    /** Stands for good, from 20:00 of the next day. */
    FINAL;

    private static final int PRINT_HOUR = 20;

    /** The state of a day's prints made at a time: empty before the day's print, preliminary in the window, then final. */
    public static Optional<PrintState> at(LocalDate day, Instant time) {
        return at(day, time, ZoneOffset.UTC);
    }

    /** The same by a market's clock. */
    public static Optional<PrintState> at(LocalDate day, Instant time, ZoneId zone) {
        if (time.isBefore(printed(day, zone))) {
            return Optional.empty();
        }
        return Optional.of(time.isBefore(printed(day.plusDays(1), zone)) ? PRELIMINARY : FINAL);
    }

    /** The first 20:00 UTC after a time. */
    public static Instant nextHour(Instant after) {
        return nextHour(after, ZoneOffset.UTC);
    }

    /** The same by a market's clock. */
    public static Instant nextHour(Instant after, ZoneId zone) {
        if (after.equals(Instant.MIN)) {
            return after;
        }
        LocalDate day = LocalDate.ofInstant(after, zone);
        return printed(printed(day, zone).isAfter(after) ? day : day.plusDays(1), zone);
    }

    private static Instant printed(LocalDate day, ZoneId zone) {
        return day.atTime(PRINT_HOUR, 0).atZone(zone).toInstant();
    }
}
