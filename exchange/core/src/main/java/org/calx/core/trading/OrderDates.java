package org.calx.core.trading;

import java.util.TreeSet;

/**
 * Orders that are good until a venue time, the next to end first, of those with the same time the oldest. Not part of a snapshot: the
 * orders say it.
 */
final class OrderDates {
    /** When none ends. */
    static final long NEVER = Long.MAX_VALUE;

    private record Date(long venueNs, long orderId) implements Comparable<Date> {
        @Override
        public int compareTo(Date other) {
            int byTime = Long.compare(venueNs, other.venueNs);
            return byTime != 0 ? byTime : Long.compare(orderId, other.orderId);
        }
    }

    private final TreeSet<Date> ordered = new TreeSet<>();
    private long nextNs = NEVER;

    void add(long venueNs, long orderId) {
        ordered.add(new Date(venueNs, orderId));
        nextNs = ordered.first().venueNs;
    }

    void remove(long venueNs, long orderId) {
        ordered.remove(new Date(venueNs, orderId));
        nextNs = ordered.isEmpty() ? NEVER : ordered.first().venueNs;
    }

    /** Venue time at which the next order ends, or {@link #NEVER}. */
    long nextNs() {
        return nextNs;
    }

    /** The order that ends then. */
    long nextOrderId() {
        return ordered.first().orderId;
    }
}
