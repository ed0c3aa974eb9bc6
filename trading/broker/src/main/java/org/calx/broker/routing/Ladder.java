package org.calx.broker.routing;

import java.util.Arrays;

/**
 * One side of several books, merged by the net cost of a lot. A seller's costs are negative, so lower is always better.
 * Once it has grown to its size, nothing here allocates.
 */
public final class Ladder {
    /** The most venues in one ladder. */
    public static final int MAX_VENUES = 64;

    private static final int FIRST_CAPACITY = 32;

    private final long[] stepLots = new long[MAX_VENUES];
    private final long[] takenLots = new long[MAX_VENUES];
    private final long[] takenCost = new long[MAX_VENUES];
    private final long[] worstPrice = new long[MAX_VENUES];
    private int[] venue = new int[FIRST_CAPACITY];
    private long[] cost = new long[FIRST_CAPACITY];
    private long[] price = new long[FIRST_CAPACITY];
    private long[] lots = new long[FIRST_CAPACITY];
    private int size;
    private int venues;

    public void clear() {
        size = 0;
        venues = 0;
    }

    /** Adds a venue that trades multiples of {@code step} lots. @return its index, counted from 0 */
    public int addVenue(long step) {
        stepLots[venues] = step;
        return venues++;
    }

    /** Adds a level behind those of the same cost. The price is only handed back by {@link #worstPrice}. */
    public void add(int venueIndex, long costMicros, long levelPrice, long levelLots) {
        if (size == cost.length) {
            venue = Arrays.copyOf(venue, 2 * size);
            cost = Arrays.copyOf(cost, 2 * size);
            price = Arrays.copyOf(price, 2 * size);
            lots = Arrays.copyOf(lots, 2 * size);
        }
        int at = size++;
        for (; at > 0 && cost[at - 1] > costMicros; at--) {
            venue[at] = venue[at - 1];
            cost[at] = cost[at - 1];
            price[at] = price[at - 1];
            lots[at] = lots[at - 1];
        }
        venue[at] = venueIndex;
        cost[at] = costMicros;
        price[at] = levelPrice;
        lots[at] = levelLots;
    }

    /** Takes the cheapest lots, wherever they are. @return how many there were */
    public long sweep(long wantedLots) {
        reset();
        long left = wantedLots;
        for (int level = 0; level < size && left > 0; level++) {
            left -= take(level, left);
        }
        return wantedLots - left;
    }

    /**
     * Prices the quantity at each venue alone.
     *
     * @return the venue that fills the most, and of those the cheapest; -1 if none fills anything
     */
    public int cheapestVenue(long wantedLots) {
        reset();
        for (int level = 0; level < size; level++) {
            take(level, wantedLots - takenLots[venue[level]]);
        }
        int best = 0;
        for (int each = 1; each < venues; each++) {
            if (takenLots[each] > takenLots[best]
                    || takenLots[each] == takenLots[best] && takenCost[each] < takenCost[best]) {
                best = each;
            }
        }
        return venues == 0 || takenLots[best] == 0 ? -1 : best;
    }

    private void reset() {
        for (int each = 0; each < venues; each++) {
            takenLots[each] = 0;
            takenCost[each] = 0;
        }
    }

    private long take(int level, long maxLots) {
        int at = venue[level];
        long taken = Math.min(maxLots, lots[level]);
        if (stepLots[at] > 1) {
            taken -= taken % stepLots[at];
        }
        if (taken > 0) {
            takenLots[at] += taken;
            takenCost[at] += taken * cost[level];
            worstPrice[at] = price[level];
        }
        return taken;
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
