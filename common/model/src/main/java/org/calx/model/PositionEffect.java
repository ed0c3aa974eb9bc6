package org.calx.model;

/** Whether an order is meant to open or to close a position. */
public enum PositionEffect {
    /** Not stated. */
    NONE,
    /** Opens. In an account with net positions, it offsets an opposite position first. */
    OPEN,
    /** Closes the oldest lots, and never opens a position. */
    CLOSE,
    /** Closes lots that were opened on this business date. */
    CLOSE_TODAY,
    /** Closes lots from earlier business dates. */
    CLOSE_YESTERDAY;

    private static final PositionEffect[] VALUES = values();

    /** The constant with this {@link #ordinal()}, as carried on the wire and in snapshots; new constants are appended. */
    public static PositionEffect of(int code) {
        return VALUES[code];
    }

    /** Whether an order with this effect is reduce-only. */
    public boolean closes() {
        return this == CLOSE || this == CLOSE_TODAY || this == CLOSE_YESTERDAY;
    }

    /**
     * The lots of a position that were opened on this business date, after a change. A reduction takes the oldest lots first.
     *
     * @param todayLots unsigned, before the change
     * @param positionLots signed, before the change
     * @param changeLots signed
     */
    public static long todayLotsAfter(long todayLots, long positionLots, long changeLots) {
        long afterLots = positionLots + changeLots;
        long openedLots = (afterLots ^ changeLots) < 0 ? 0 : Math.abs(changeLots);
        return Math.min(todayLots + openedLots, Math.abs(afterLots));
    }
}
