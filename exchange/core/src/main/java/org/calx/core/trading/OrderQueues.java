package org.calx.core.trading;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Orders that wait for a price, by key: the one with the least distance to go first, then the oldest. For the few that are rare. */
final class OrderQueues {
    private record Place(long distance, long orderId) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byDistance = Long.compare(distance, other.distance);
            return byDistance != 0 ? byDistance : Long.compare(orderId, other.orderId);
        }
    }

    private final Map<Integer, TreeSet<Place>> queues = new TreeMap<>();

    void add(int key, long distance, long orderId) {
        queues.computeIfAbsent(key, unused -> new TreeSet<>()).add(new Place(distance, orderId));
    }

    void remove(int key, long distance, long orderId) {
        TreeSet<Place> queue = queues.get(key);
        queue.remove(new Place(distance, orderId));
        if (queue.isEmpty()) {
            queues.remove(key);
        }
    }

    boolean areAny(int key) {
        return !queues.isEmpty() && queues.containsKey(key);
    }

    /** The first order of a key if its distance is at most this, else 0. */
    long firstWithin(int key, long mostDistance) {
        return areAny(key) && queues.get(key).first().distance <= mostDistance
                ? queues.get(key).first().orderId
                : 0;
    }
}
