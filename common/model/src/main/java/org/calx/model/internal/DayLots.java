package org.calx.model.internal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The lots of a net position during one business date, with what they have cost since the previous settlement. */
public final class DayLots {
    private final Deque<Parcel> parcels = new ArrayDeque<>();
    private long positionLots;

    /**
     * Lots that were opened together.
     *
     * @param lots unsigned
     * @param costMicros their price if they are of today, else the previous settlement price
     */
    public record Parcel(long lots, long costMicros, boolean isOfToday) {}

    /** Starts a date with a position, which is negative if short. */
    public DayLots(long openingLots, long previousPriceMicros) {
        positionLots = openingLots;
        parcels.add(new Parcel(Math.abs(openingLots), previousPriceMicros, false));
    }

    /**
     * Books a trade. The oldest lots close first, unless the order was close-today.
     *
     * @param lots negative for a sale
     * @return what it has closed
     */
    public List<Parcel> trade(long lots, long priceMicros, boolean isCloseToday) {
        List<Parcel> closed = new ArrayList<>();
        long leftLots = Math.abs(lots);
        if (Long.signum(positionLots) == -Long.signum(lots)) {
            leftLots = take(isCloseToday ? take(leftLots, true, closed) : leftLots, false, closed);
        }
        if (leftLots > 0) {
            parcels.add(new Parcel(leftLots, priceMicros, true));
        }
        positionLots += lots;
        return closed;
    }

    /** The part of the position that was opened today; negative if short. */
    public long todayLots() {
        return Long.signum(positionLots)
                * parcels.stream()
                        .filter(Parcel::isOfToday)
                        .mapToLong(Parcel::lots)
                        .sum();
    }

    /** Returns the lots that found nothing to close. */
    private long take(long lots, boolean isTodayOnly, List<Parcel> closed) {
        Parcel kept =
                isTodayOnly && !parcels.isEmpty() && !parcels.getFirst().isOfToday() ? parcels.removeFirst() : null;
        long leftLots = lots;
        while (leftLots > 0 && !parcels.isEmpty()) {
            Parcel oldest = parcels.removeFirst();
            long taken = Math.min(leftLots, oldest.lots());
            if (taken > 0) {
                closed.add(new Parcel(taken, oldest.costMicros(), oldest.isOfToday()));
            }
            if (taken < oldest.lots()) {
                parcels.addFirst(new Parcel(oldest.lots() - taken, oldest.costMicros(), oldest.isOfToday()));
            }
            leftLots -= taken;
        }
        if (kept != null) {
            parcels.addFirst(kept);
        }
        return leftLots;
    }
}
