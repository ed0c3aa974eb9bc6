// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** What becomes of a connection's orders when it ends. */
public enum CancelOnDisconnect {
    /** The account's setting decides. */
    ACCOUNT_DEFAULT,
    /** They are cancelled. */
    ON,
    /** They stay. */
    OFF;

    private static final CancelOnDisconnect[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static CancelOnDisconnect of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
