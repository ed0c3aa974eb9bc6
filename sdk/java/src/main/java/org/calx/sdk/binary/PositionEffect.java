// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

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

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static PositionEffect of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
