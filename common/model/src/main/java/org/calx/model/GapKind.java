package org.calx.model;

/** Why the venue's history has a gap. */
public enum GapKind {
    /** Customers could not reach the venue or one service. Nothing was lost. */
    OUTAGE,
    /** The venue went on from a backup or a copy. */
    RESTORE,
    /** A second site took over without the last commands of the first. */
    TAKEOVER,
    /** The log lost its end, as in a power cut. */
    LOST_EVENTS,
    /** One service's store lost its last commits. */
    LOST_COMMITS;

    private static final GapKind[] VALUES = values();

    /** The constant with this {@link #ordinal()}, as carried on the wire; new constants are appended. */
    public static GapKind of(int code) {
        return VALUES[code];
    }

    /** Whether the log itself has lost events, whose numbers it gives to others. */
    public boolean losesEvents() {
        return this != OUTAGE && this != LOST_COMMITS;
    }
}
