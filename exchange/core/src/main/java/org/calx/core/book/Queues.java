package org.calx.core.book;

import java.util.Arrays;

/**
 * The queues of all ladder books over one pool of orders: pages of sixty-four price levels, each the head of one of the {@link Rings}.
 */
final class Queues {

    private static final int PAGE_BITS = 6;
    private static final int LEAST_PAGES = 16;

    /** Orders of the pool for each page there is to begin with; growth copies the links, so it should be rare. */
    private static final int ORDERS_PER_PAGE = 1024;

    private final Rings rings;

    /** The number of level 0 among the heads of the rings. */
    private final int firstLevel;

    private long[] lots;
    private long[] bitmaps;
    private int[] freePages;
    private int freeCount;

    /** @param otherHeads how many heads of the rings, the first ones, are not levels */
    Queues(int capacity, int otherHeads) {
        int pages = Math.max(LEAST_PAGES, capacity / ORDERS_PER_PAGE);
        firstLevel = otherHeads;
        rings = new Rings(capacity, firstLevel + (pages << PAGE_BITS));
        lots = new long[pages << PAGE_BITS];
        bitmaps = new long[pages];
        freePages = new int[pages];
        addFreePages(0, pages);
    }

    Rings rings() {
        return rings;
    }

    private void addFreePages(int from, int to) {
        for (int page = to - 1; page >= from; page--) {
            freePages[freeCount++] = page;
        }
    }

    /** Takes a page of empty levels; level {@code page << 6} is its first. */
    int takePage() {
        if (freeCount == 0) {
            int old = bitmaps.length;
            int grown = Math.min(old << 1, Orders.MAX_LEVELS >> PAGE_BITS);
            if (grown == old) {
                throw new IllegalStateException("all " + old + " pages of prices are in use");
            }
            rings.grow(firstLevel + (grown << PAGE_BITS));
            lots = Arrays.copyOf(lots, grown << PAGE_BITS);
            bitmaps = Arrays.copyOf(bitmaps, grown);
            freePages = Arrays.copyOf(freePages, grown);
            addFreePages(old, grown);
        }
        return freePages[--freeCount];
    }

    /** Gives back a page whose levels are all empty. */
    void givePage(int page) {
        freePages[freeCount++] = page;
    }

    /** Bit i is set while level {@code page << 6 | i} holds orders. */
    long bitmap(int page) {
        return bitmaps[page];
    }

    long lots(int level) {
        return lots[level];
    }

    /** Slot at the front of a level that holds orders. */
    int first(int level) {
        return rings.slotAfter(head(level));
    }

    /** Slot behind this one, or {@link Orders#NONE}. */
    int next(int slot) {
        return rings.slotAfter(Rings.inQueue(slot));
    }

    void append(int level, int slot, long orderLots) {
        lots[level] += orderLots;
        bitmaps[level >> PAGE_BITS] |= 1L << level;
        rings.append(head(level), Rings.inQueue(slot));
    }

    /** Unlinks an order and returns the bitmap of the page as it is then. */
    long remove(int level, int slot, long orderLots) {
        lots[level] -= orderLots;
        return bitmaps[level >> PAGE_BITS] ^= rings.remove(Rings.inQueue(slot)) << level;
    }

    void reduce(int level, long byLots) {
        lots[level] -= byLots;
    }

    private int head(int level) {
        return rings.head(firstLevel + level);
    }
}
