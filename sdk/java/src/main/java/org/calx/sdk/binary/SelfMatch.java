// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** What becomes of an order that would trade with a resting one of its account. */
public enum SelfMatch {
    /** They trade like any two. */
    TRADE,
    /** The resting order is cancelled. */
    CANCEL_RESTING,
    /** What is left of the incoming order is cancelled. */
    CANCEL_INCOMING,
    /** Both are cancelled. */
    CANCEL_BOTH,
    /** Both lose the lots that they would have traded. */
    DECREMENT;

    private static final SelfMatch[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static SelfMatch of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
