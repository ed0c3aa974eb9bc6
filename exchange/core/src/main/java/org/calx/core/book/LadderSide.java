package org.calx.core.book;

/**
 * One side of a {@link LadderOrderBook}: queues of orders at keys, of which the lowest is the best.
 *
 * <p>A key is the price on the asking side and its bitwise complement on the bidding side, which turns the order of
 * prices round and fits every {@code long}; so both sides are this one class. Sixty-four neighbouring keys are a page: a
 * bitmap of the levels in use, and the levels side by side. A level is known by page and offset in one integer, which
 * its orders carry, so that only resting an order ever looks for a level.
 */
final class LadderSide {

    /** Best key of an empty side; no order can have it. */
    static final long NO_KEY = Long.MAX_VALUE;

    private static final int NONE = Orders.NONE;

    private final Orders orders;
    private final Queues queues;
    private final PageDirectory pages = new PageDirectory();
    private long bestKey = NO_KEY;
    private int bestLevel = NONE;
    private int orderCount;

    LadderSide(Orders orders) {
        this.orders = orders;
        queues = orders.queues();
    }

    long bestKey() {
        return bestKey;
    }

    int bestLevel() {
        return bestLevel;
    }

    /** Whether an order stands at this key or a better one. */
    boolean reaches(long limitKey) {
        return bestKey <= limitKey && bestLevel != NONE;
    }

    int levelCount() {
        int count = 0;
        for (int i = 0; i < pages.size(); i++) {
            count += Long.bitCount(queues.bitmap(pages.page(i)));
        }
        return count;
    }

    int orderCount() {
        return orderCount;
    }

    /** The level of this key if it holds orders, else {@link Orders#NONE}. */
    int levelOf(long key) {
        int page = pages.find(key >> 6);
        return page != PageDirectory.NONE && (queues.bitmap(page) & 1L << key) != 0 ? page << 6 | (int) key & 63 : NONE;
    }

    /** The lowest key in use above this one, or {@link #NO_KEY}. */
    long keyAfter(long key) {
        long number = key >> 6;
        int page = pages.find(number);
        if (page != PageDirectory.NONE) {
            long above = queues.bitmap(page) & (-1L << key) << 1;
            if (above != 0) {
                return number << 6 | Long.numberOfTrailingZeros(above);
            }
        }
        long next = pages.after(number);
        return next == PageDirectory.NO_NUMBER ? NO_KEY : lowestKey(next, pages.find(next));
    }

    private long lowestKey(long number, int page) {
        return number << 6 | Long.numberOfTrailingZeros(queues.bitmap(page));
    }

    /** Counts an order that comes to a key. @return its level, to whose queue the caller appends it */
    int enter(long key) {
        int page = pages.find(key >> 6);
        if (page == PageDirectory.NONE) {
            page = queues.takePage();
            pages.add(key >> 6, page);
        }
        int level = page << 6 | (int) key & 63;
        orderCount++;
        if (key < bestKey) {
            bestKey = key;
            bestLevel = level;
        }
        return level;
    }

    /**
     * Counts an order that has left the queue of a level.
     *
     * @param bitmap of the level's page without it
     * @return whether {@link #close} must follow
     */
    boolean leave(int level, long bitmap) {
        orderCount--;
        // The second term is 0 when the level is the best one and empty now.
        return bitmap == 0 || (level ^ bestLevel | (int) (bitmap >>> level) & 1) == 0;
    }

    /** After a level became empty that was the best, or the last of its page. */
    void close(int level, long bitmap, long key) {
        if (bitmap == 0) {
            pages.remove(key >> 6);
            queues.givePage(level >> 6);
        }
        if (level != bestLevel) {
            return;
        }
        if (pages.size() == 0) {
            bestKey = NO_KEY;
            bestLevel = NONE;
        } else {
            bestKey = lowestKey(pages.bestNumber(), pages.best());
            bestLevel = pages.best() << 6 | (int) bestKey & 63;
        }
    }

    /** Lots that {@link LadderOrderBook#match} would fill. */
    long matchable(long limitKey, long quantityLots, int maxFills) {
        long left = quantityLots;
        int fillsLeft = maxFills;
        for (long key = bestKey; key <= limitKey && key != NO_KEY && left > 0 && fillsLeft > 0; key = keyAfter(key)) {
            int slot = queues.first(levelOf(key));
            for (; slot != NONE && left > 0 && fillsLeft > 0; slot = queues.next(slot)) {
                left -= Math.min(left, orders.remainingLots(slot));
                fillsLeft--;
            }
        }
        return quantityLots - left;
    }
}
