// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Whether an instrument trades. */
public enum TradingStatus {
    /** Closed or halted. */
    CLOSED,
    /** Continuous trading. */
    OPEN,
    /** Orders are collected for an auction, so the book may be crossed. */
    AUCTION,
    /** It will not trade again, and its id may be used for another instrument. */
    EXPIRED;

    private static final TradingStatus[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static TradingStatus of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
