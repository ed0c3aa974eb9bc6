package org.calx.view.records;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.calx.view.MarketView;
import org.calx.view.Transaction;
import org.calx.view.VenueMirror;

/** The business dates that a venue has had, and when its markets leave the one that is asked for. */
final class BusinessDays {
    private final int wanted;
    private final int firstOfMonth;
    private final Map<MarketView, Integer> present = new HashMap<>();
    private final TreeSet<Integer> days = new TreeSet<>();

    /** The last date of which a part is missing, because the history begins after it did. */
    private int lastBroken = Integer.MIN_VALUE;

    /** The month's earlier results; null if they come from the events. */
    private MonthTotals carried;

    BusinessDays(int wanted, int firstOfMonth) {
        this.wanted = wanted;
        this.firstOfMonth = firstOfMonth;
    }

    /** Looks at the markets again. @param left is told each market that has gone from the wanted date, or past it */
    void follow(VenueMirror venue, Consumer<MarketView> left) {
        boolean isFirst = present.isEmpty();
        for (MarketView market : venue.listings().markets()) {
            int day = market.businessDay();
            Integer before = present.put(market, day);
            days.add(day);
            if (isFirst && venue.knownSequence() > 0) {
                lastBroken = Math.max(lastBroken, day);
            }
            if (before != null && before <= wanted && day > wanted) {
                left.accept(market);
            }
        }
    }

    /** Whether this date's transactions are all known. */
    boolean isWhole(int day) {
        return day > lastBroken;
    }

    void carry(MonthTotals totals) {
        carried = totals;
    }

    /** Whether a date up to the wanted one is part of its month's results. */
    boolean countsForMonth(int day) {
        return carried == null ? day >= firstOfMonth && isWhole(day) : day >= carried.monthFromDay();
    }

    /** Whether a transaction is in the month's results without being added. */
    boolean isCarried(Transaction transaction) {
        return carried != null && carried.has(transaction);
    }

    /** The sums of an account's earlier results by product. */
    Map<Integer, long[]> carriedSums(int accountId) {
        return carried == null ? Map.of() : carried.sums().getOrDefault(accountId, Map.of());
    }

    /** The date before the wanted one, if there is any. */
    Optional<Integer> before() {
        return Optional.ofNullable(days.lower(wanted));
    }

    /** The first date of the wanted one's month that is known whole. */
    int monthFrom() {
        return carried != null ? carried.monthFromDay() : days.ceiling(Math.max(firstOfMonth, lastBroken + 1));
    }

    /** @throws StatementException if the wanted date is none, or is not known whole */
    void check() {
        if (days.isEmpty()) {
            throw new StatementException("the exchange has had no business date yet");
        }
        if (!isWhole(wanted)) {
            Integer next = days.higher(lastBroken);
            throw new StatementException(
                    text(wanted) + " is not whole any more: the folder was pruned and begins in the"
                            + " course of " + text(lastBroken)
                            + (next == null
                                    ? "; no later date is there yet"
                                    : "; statements are there from " + text(next) + " on"));
        }
        if (!days.contains(wanted)) {
            Integer before = days.lower(wanted);
            Integer after = days.higher(wanted);
            throw new StatementException(text(wanted) + " was no business date: "
                    + (before == null
                            ? "the first is " + text(after)
                            : after == null
                                    ? "the last is " + text(before)
                                    : "the nearest are " + text(before) + " and " + text(after)));
        }
    }

    private static String text(int day) {
        return LocalDate.ofEpochDay(day).toString();
    }
}
