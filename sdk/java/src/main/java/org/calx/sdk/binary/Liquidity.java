// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An order's part in a trade. */
public enum Liquidity {
    /** It was resting. */
    MAKER,
    /** It was the aggressor. */
    TAKER,
    /** A block trade, which has no order. */
    BLOCK;

    private static final Liquidity[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static Liquidity of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
