package org.calx.maker;

import java.util.ArrayDeque;
import java.util.Deque;

/** What the maker has sent in the last second, by the time of its pictures, and how often it has met itself on the business date. */
final class Conduct {
    private static final long WINDOW_NS = 1_000_000_000;

    /** What had been sent before a picture. */
    private record Counts(long timeNs, long orders, long cancels) {}

    private final Deque<Counts> recent = new ArrayDeque<>();
    private long orders;
    private long cancels;
    private long orderRate;
    private long cancelRate;
    private int businessDay;
    private long selfTradesBefore;
    private long selfTrades;

    void count(int newOrders, int newCancels) {
        orders += newOrders;
        cancels += newCancels;
    }

    /** Takes the next picture. */
    void add(Picture picture) {
        if (recent.isEmpty()) {
            selfTradesBefore = picture.vitals().selfTrades();
        } else if (picture.businessDay() != businessDay) {
            selfTradesBefore = selfTrades;
        }
        businessDay = picture.businessDay();
        selfTrades = picture.vitals().selfTrades();
        while (recent.size() > 1 && picture.timeNs() - recent.getFirst().timeNs() > WINDOW_NS) {
            recent.removeFirst();
        }
        if (!recent.isEmpty()) {
            // Pictures that are further apart than a second give the mean of a second.
            Counts first = recent.getFirst();
            long spanNs = Math.max(WINDOW_NS, picture.timeNs() - first.timeNs());
            orderRate = (orders - first.orders()) * WINDOW_NS / spanNs;
            cancelRate = (cancels - first.cancels()) * WINDOW_NS / spanNs;
        }
        if (recent.isEmpty() || recent.getLast().timeNs() < picture.timeNs()) {
            recent.addLast(new Counts(picture.timeNs(), orders, cancels));
        }
    }

    long orderRate() {
        return orderRate;
    }

    long cancelRate() {
        return cancelRate;
    }

    long selfTrades() {
        return selfTrades - selfTradesBefore;
    }
}
