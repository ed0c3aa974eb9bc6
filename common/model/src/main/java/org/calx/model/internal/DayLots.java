package org.calx.model.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The long or the short lots that were opened in an instrument on one business date, oldest first. */
public final class DayLots {
    private final Deque<Parcel> parcels = new ArrayDeque<>();
    private long lots;

    /**
     * Lots that were opened together.
     *
     * @param lots unsigned
     * @param costMicros their price if they are of today, else the previous settlement price
     */
    public record Parcel(long lots, long costMicros, boolean isOfToday) {}

    /** The lots that are still held; unsigned. */
    public long lots() {
        return lots;
    }

    /** Opens lots, of which there may be none. */
    public void add(long moreLots, long priceMicros) {
        if (moreLots > 0) {
            parcels.add(new Parcel(moreLots, priceMicros, true));
            lots += moreLots;
        }
    }

    /** Closes up to so many lots, and returns them. */
    public List<Parcel> take(long wantedLots) {
        List<Parcel> closed = new ArrayList<>();
        long leftLots = Math.min(wantedLots, lots);
        lots -= leftLots;
        while (leftLots > 0) {
            Parcel oldest = parcels.removeFirst();
            long taken = Math.min(leftLots, oldest.lots());
            closed.add(new Parcel(taken, oldest.costMicros(), true));
            if (taken < oldest.lots()) {
                parcels.addFirst(new Parcel(oldest.lots() - taken, oldest.costMicros(), true));
            }
            leftLots -= taken;
        }
        return closed;
    }

    /**
     * How many of the lots that a trade closes in a net position are of earlier dates. They go first, unless the order was close-today.
     *
     * @param heldLots the whole position, of which these are part; unsigned
     */
    public long olderLots(long closedLots, long heldLots, boolean isCloseToday) {
        return Math.max(0, isCloseToday ? closedLots - lots : Math.min(heldLots - lots, closedLots));
    }
}
