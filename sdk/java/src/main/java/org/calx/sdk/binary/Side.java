// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The side of an order or of the aggressor of a trade. */
public enum Side {
    /** Buys. */
    BUY,
    /** Sells. */
    SELL;

    private static final Side[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static Side of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
