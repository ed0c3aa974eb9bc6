package org.calx.supervision.surveillance;

import java.util.ArrayDeque;
import java.util.Deque;

/** How often a pattern occurred, and the latest orders that made it. */
final class Evidence {
    private static final int MAX_ORDERS = 32;

    final Deque<Long> orderIds = new ArrayDeque<>(2);
    int count;

    Evidence add(long orderId) {
        if (orderIds.size() == MAX_ORDERS) {
            orderIds.removeFirst();
        }
        orderIds.add(orderId);
        return this;
    }
}
