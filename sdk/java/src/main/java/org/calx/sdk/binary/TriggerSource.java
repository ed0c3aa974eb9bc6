// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The price that triggers a stop. */
public enum TriggerSource {
    /** A trade in its instrument. */
    LAST_TRADE,
    /** Its instrument's mark. */
    MARK,
    /** The latest fixing of its product's index. */
    INDEX;

    private static final TriggerSource[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static TriggerSource of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
