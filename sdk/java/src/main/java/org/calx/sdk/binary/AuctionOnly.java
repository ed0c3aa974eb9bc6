// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The auction that an order takes part in, and in nothing else. */
public enum AuctionOnly {
    /** It trades whenever its market does. */
    NONE,
    /** The next call before its market opens. */
    OPENING,
    /** The next call that ends the trading of a day. */
    CLOSING,
    /** The next call of its instrument, whichever it is. */
    NEXT;

    private static final AuctionOnly[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static AuctionOnly of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
