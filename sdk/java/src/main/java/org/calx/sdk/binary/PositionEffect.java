// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Whether an order is meant to open or to close a position. */
public enum PositionEffect {
    /** Not stated. */
    NONE,
    /** Opens. Positions are net, so it offsets an opposite position first. */
    OPEN,
    /** Closes the oldest lots, and never opens a position. */
    CLOSE,
    /** Closes lots that were opened on this business date. */
    CLOSE_TODAY;

    private static final PositionEffect[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static PositionEffect of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
