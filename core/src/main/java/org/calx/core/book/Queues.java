package org.calx.core.book;

import java.util.Arrays;

/**
 * The queues of all ladder books over one pool of orders: pages of sixty-four price levels, and the links through them.
 *
 * <p>A queue is a ring: its level and its orders are nodes of one array of links, the orders first. A node is known by where
 * its two links stand, to the next and to the previous one. The ring of an empty level is the level alone. So linking and unlinking
 * take no decision, and branches that no processor can foresee, first or last, alone or not, do not exist.
 */
final class Queues {

    private static final int PAGE_BITS = 6;
    private static final int LEAST_PAGES = 16;

    /** Orders of the pool for each page there is to begin with; growth copies the links, so it should be rare. */
    private static final int ORDERS_PER_PAGE = 1024;

    private static final int PREVIOUS = 1;

    /** The node of level 0. */
    private final int firstLevel;

    private int[] links;
    private long[] lots;
    private long[] bitmaps;
    private int[] freePages;
    private int freeCount;

    Queues(int capacity) {
        firstLevel = capacity << 1;
        int pages = Math.max(LEAST_PAGES, capacity / ORDERS_PER_PAGE);
        links = new int[head(pages << PAGE_BITS)];
        lots = new long[pages << PAGE_BITS];
        bitmaps = new long[pages];
        freePages = new int[pages];
        addFreePages(0, pages);
    }

    private void addFreePages(int from, int to) {
        for (int page = to - 1; page >= from; page--) {
            freePages[freeCount++] = page;
        }
        for (int node = head(from << PAGE_BITS); node < head(to << PAGE_BITS); node += 2) {
            links[node] = node;
            links[node + PREVIOUS] = node;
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
            links = Arrays.copyOf(links, head(grown << PAGE_BITS));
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
        return links[head(level)] >> 1;
    }

    /** Slot behind this one, or {@link Orders#NONE}. */
    int next(int slot) {
        int node = links[slot << 1];
        return node < firstLevel ? node >> 1 : Orders.NONE;
    }

    void append(int level, int slot, long orderLots) {
        lots[level] += orderLots;
        bitmaps[level >> PAGE_BITS] |= 1L << level;
        int node = slot << 1;
        int head = head(level);
        int last = links[head + PREVIOUS];
        links[head + PREVIOUS] = node;
        links[last] = node;
        links[node] = head;
        links[node + PREVIOUS] = last;
    }

    /** Unlinks an order and returns the bitmap of the page as it is then. */
    long remove(int level, int slot, long orderLots) {
        lots[level] -= orderLots;
        int next = links[slot << 1];
        int previous = links[(slot << 1) + PREVIOUS];
        links[previous] = next;
        links[next + PREVIOUS] = previous;
        // 1 when both neighbours are the level itself: no branch.
        long isEmpty = (next ^ previous) - 1L >>> 63;
        return bitmaps[level >> PAGE_BITS] ^= isEmpty << level;
    }

    void reduce(int level, long byLots) {
        lots[level] -= byLots;
    }

    private int head(int level) {
        return firstLevel + (level << 1);
    }
}
