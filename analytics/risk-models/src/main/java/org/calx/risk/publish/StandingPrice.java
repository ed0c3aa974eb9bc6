package org.calx.risk.publish;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;

/**
 * The best price that one side of a book has held for a time. It follows prices and not orders, so a maker may replace its quotes.
 * Higher is better: offers are negated.
 */
final class StandingPrice {
    static final long NONE = Long.MIN_VALUE;

    /** The share of the window in which the price may have been worse. */
    private static final double MAX_GAP_SHARE = 0.02;

    /** A quote that is not replaced within this time has lapsed. */
    private static final long REPLACE_NS = 2_000_000_000L;

    private static final int MAX_CHANGES = 16_384;

    private final ArrayDeque<Period> past = new ArrayDeque<>();
    private final long windowNs;
    private long current = NONE;
    private long sinceNs;

    private record Period(long price, long fromNs, long toNs) {}

    StandingPrice(long windowNs) {
        this.windowNs = windowNs;
    }

    void set(long price, long nowNs) {
        if (price == current) {
            return;
        }
        past.addLast(new Period(current, sinceNs, nowNs));
        current = price;
        sinceNs = nowNs;
        while (!past.isEmpty() && past.getFirst().toNs() <= nowNs - windowNs) {
            past.removeFirst();
        }
        if (past.size() > MAX_CHANGES) {
            Period first = past.removeFirst();
            Period second = past.removeFirst();
            past.addFirst(new Period(Math.min(first.price(), second.price()), first.fromNs(), second.toNs()));
        }
    }

    /** Treats the present price as having stood, up to a price that an earlier publisher process saw standing. */
    void assumeStood(long maxPrice) {
        past.clear();
        past.add(new Period(Math.min(current, maxPrice), sinceNs - windowNs, sinceNs));
    }

    /** The price that stands, or else the one that has yet to; {@link #NONE} if the side is empty. */
    long standingOrNew(long nowNs) {
        long standing = at(nowNs);
        return standing == NONE ? current : standing;
    }

    /** The price of the last sample, or {@link #NONE}. */
    long current() {
        return current;
    }

    /** The price, or {@link #NONE}. */
    long at(long nowNs) {
        if (nowNs - sinceNs >= windowNs) {
            return current;
        }
        TreeMap<Long, Long> heldNs = new TreeMap<>(Map.of(current, nowNs - sinceNs));
        for (Period period : past) {
            long withinNs = period.toNs() - Math.max(period.fromNs(), nowNs - windowNs);
            heldNs.merge(period.price(), Math.max(0, withinNs), Long::sum);
        }
        long totalNs = 0;
        for (Map.Entry<Long, Long> held : heldNs.descendingMap().entrySet()) {
            totalNs += held.getValue();
            if (totalNs >= windowNs * (1 - MAX_GAP_SHARE)) {
                return nowNs - sinceNs < REPLACE_NS ? held.getKey() : Math.min(current, held.getKey());
            }
        }
        return NONE;
    }
}
