package org.calx.core.trading;

import java.util.TreeSet;

/**
 * The orders in books that trade in an auction alone, by instrument, the oldest first. Not part of a snapshot: the orders say it.
 */
final class CallOrders {
    private final TreeSet<Long>[] ofInstrument;
    private int count;

    @SuppressWarnings("unchecked")
    CallOrders(int maxInstruments) {
        ofInstrument = (TreeSet<Long>[]) new TreeSet<?>[maxInstruments + 1];
    }

    boolean areIn(int instrumentId) {
        return count != 0 && ofInstrument[instrumentId] != null && !ofInstrument[instrumentId].isEmpty();
    }

    void add(int instrumentId, long orderId) {
        if (ofInstrument[instrumentId] == null) {
            ofInstrument[instrumentId] = new TreeSet<>();
        }
        count += ofInstrument[instrumentId].add(orderId) ? 1 : 0;
    }

    /** Forgets an order, if it is one of them. */
    void remove(int instrumentId, long orderId) {
        if (ofInstrument[instrumentId] != null && ofInstrument[instrumentId].remove(orderId)) {
            count--;
        }
    }

    /** The oldest of an instrument that has any. */
    long first(int instrumentId) {
        return ofInstrument[instrumentId].first();
    }
}
