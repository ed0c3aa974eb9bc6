package org.calx.broker.routing;

import java.util.Arrays;

/**
 * One side of several books, as the net cost of a lot. A seller's costs are negative, so lower is always better. The
 * books stay apart: choosing one venue needs no merge, and a sweep merges only as far as it goes. Once it has grown to
 * its size, nothing here allocates.
 */
public final class Ladder {
    /** The most venues in one ladder. */
    public static final int MAX_VENUES = 64;

    private static final int FIRST_CAPACITY = 32;
    private static final long EXHAUSTED = Long.MAX_VALUE;

    /** A venue's levels end where the next one's start. */
    private final int[] start = new int[MAX_VENUES + 1];

    private final int[] next = new int[MAX_VENUES];
    private final long[] nextCost = new long[MAX_VENUES];
    private final long[] stepLots = new long[MAX_VENUES];
    private final long[] takenLots = new long[MAX_VENUES];
    private final long[] takenCost = new long[MAX_VENUES];
    private final long[] worstPrice = new long[MAX_VENUES];
    private long[] cost = new long[FIRST_CAPACITY];
    private long[] price = new long[FIRST_CAPACITY];
    private long[] lots = new long[FIRST_CAPACITY];
    private int venues;

    public void clear() {
        venues = 0;
    }

    /** Adds a venue that trades multiples of {@code step} lots. Indices count from 0, and the lower one wins a tie. */
    public void addVenue(long step) {
        stepLots[venues] = step;
        start[venues + 1] = start[venues];
        venues++;
    }

    /** Adds the last venue's next level, best first. The price is only handed back by {@link #worstPrice}. */
    public void add(long costMicros, long levelPrice, long levelLots) {
        long usable = inSteps(levelLots, stepLots[venues - 1]);
        if (usable <= 0) {
            return;
        }
        int at = start[venues]++;
        if (at == cost.length) {
            cost = Arrays.copyOf(cost, 2 * at);
            price = Arrays.copyOf(price, 2 * at);
            lots = Arrays.copyOf(lots, 2 * at);
        }
        cost[at] = costMicros;
        price[at] = levelPrice;
        lots[at] = usable;
    }

    /** Takes the cheapest lots, wherever they are. @return how many there were */
    public long sweep(long wantedLots) {
        for (int venue = 0; venue < venues; venue++) {
            takenLots[venue] = 0;
            takenCost[venue] = 0;
            moveTo(venue, start[venue]);
        }
        long left = wantedLots;
        for (int levels = start[venues]; levels > 0 && left > 0; levels--) {
            int venue = cheapestNext();
            int level = next[venue];
            long taken = inSteps(Math.min(left, lots[level]), stepLots[venue]);
            if (taken > 0) {
                takenLots[venue] += taken;
                takenCost[venue] += taken * cost[level];
                worstPrice[venue] = price[level];
                left -= taken;
            }
            moveTo(venue, level + 1);
        }
        return wantedLots - left;
    }

    private void moveTo(int venue, int level) {
        next[venue] = level;
        nextCost[venue] = level < start[venue + 1] ? cost[level] : EXHAUSTED;
    }

    private int cheapestNext() {
        int best = 0;
        long lowest = nextCost[0];
        for (int venue = 1; venue < venues; venue++) {
            if (nextCost[venue] < lowest) {
                lowest = nextCost[venue];
                best = venue;
            }
        }
        return best;
    }

    /**
     * Prices the quantity at each venue alone.
     *
     * @return the venue that fills the most, and of those the cheapest; -1 if none fills anything
     */
    public int cheapestVenue(long wantedLots) {
        int best = -1;
        long bestLots = 0;
        long bestCost = Long.MIN_VALUE;
        for (int venue = 0; venue < venues; venue++) {
            long wanted = inSteps(wantedLots, stepLots[venue]);
            long filled = 0;
            long sum = 0;
            for (int level = start[venue], end = start[venue + 1]; level < end; level++) {
                long taken = Math.min(wanted - filled, lots[level]);
                filled += taken;
                sum += taken * cost[level];
                if (filled == wanted || level + 1 == end) {
                    worstPrice[venue] = price[level];
                    break;
                }
            }
            takenLots[venue] = filled;
            takenCost[venue] = sum;
            if (filled > bestLots || filled == bestLots && sum < bestCost) {
                best = venue;
                bestLots = filled;
                bestCost = sum;
            }
        }
        return best;
    }

    private static long inSteps(long quantityLots, long step) {
        return step == 1 ? quantityLots : quantityLots - quantityLots % step;
    }

    /** What the last {@link #sweep} or {@link #cheapestVenue} took at a venue. */
    public long takenLots(int venueIndex) {
        return takenLots[venueIndex];
    }

    /** The net cost of those lots. */
    public long takenCostMicros(int venueIndex) {
        return takenCost[venueIndex];
    }

    /** The price of the last of those lots. */
    public long worstPrice(int venueIndex) {
        return worstPrice[venueIndex];
    }
}
