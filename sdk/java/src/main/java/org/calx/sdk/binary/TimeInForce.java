// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** How long an order may rest. */
public enum TimeInForce {
    /** Until it is filled or cancelled, or its instrument expires. */
    GOOD_TIL_CANCELLED,
    /** Until the end of the market's business date. */
    DAY,
    /** Fills what it can at once; the rest is cancelled. */
    IMMEDIATE_OR_CANCEL,
    /** Fills in full at once or is cancelled whole. */
    FILL_OR_KILL;

    private static final TimeInForce[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static TimeInForce of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
