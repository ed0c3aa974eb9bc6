package org.calx.finance.actus;

import java.time.LocalDateTime;
import java.time.Period;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Dates that repeat from an anchor.
 *
 * @param period zero for a single date
 * @param longStub whether an incomplete last period joins the one before
 * @param endOfMonth whether an anchor on a month's last day gives the last day of every month
 */
record Cycle(LocalDateTime anchor, Period period, boolean longStub, boolean endOfMonth) {
    static final int MAX_DATES = 50_000;

    private static final Pattern FORM = Pattern.compile("P([1-9]\\d{0,3})([DWMQHY])(?:L([01]))?");

    /** Reads a cycle such as {@code P3ML1}: three months, with a short stub. It has no anchor yet. */
    static Cycle parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException("is not a cycle such as P1ML0");
        }
        Period unit =
                switch (form.group(2)) {
                    case "D" -> Period.ofDays(1);
                    case "W" -> Period.ofWeeks(1);
                    case "M" -> Period.ofMonths(1);
                    case "Q" -> Period.ofMonths(3);
                    case "H" -> Period.ofMonths(6);
                    default -> Period.ofYears(1);
                };
        return new Cycle(null, unit.multipliedBy(Integer.parseInt(form.group(1))), "0".equals(form.group(3)), false);
    }

    static Cycle once(LocalDateTime date) {
        return new Cycle(date, Period.ZERO, false, false);
    }

    Cycle from(LocalDateTime newAnchor, boolean newEndOfMonth) {
        return new Cycle(newAnchor, period, longStub, newEndOfMonth);
    }

    /** The date so many periods after the anchor. */
    LocalDateTime date(int periods) {
        if (periods > MAX_DATES) {
            throw new IllegalArgumentException("a cycle has more than " + MAX_DATES + " dates");
        }
        LocalDateTime date = anchor.plus(period.multipliedBy(periods));
        boolean atMonthEnd =
                endOfMonth && period.getDays() == 0 && anchor.plusDays(1).getDayOfMonth() == 1;
        return atMonthEnd ? date.with(TemporalAdjusters.lastDayOfMonth()) : date;
    }

    /** How many dates lie before a time. */
    int countBefore(LocalDateTime time) {
        int count = 0;
        while (date(count).isBefore(time) && (count == 0 || !period.isZero())) {
            count++;
        }
        return count;
    }

    /** The dates before the end, after the stub rule. */
    List<LocalDateTime> datesBefore(LocalDateTime end) {
        int count = countBefore(end);
        if (longStub && count > 1 && !date(count).equals(end)) {
            count--;
        }
        List<LocalDateTime> dates = new ArrayList<>();
        for (int periods = 0; periods < count; periods++) {
            dates.add(date(periods));
        }
        return dates;
    }
}
