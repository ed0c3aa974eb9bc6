// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Why a connection ends. */
public enum LogoutReason {
    /** The client asked for it. */
    REQUESTED,
    /** The logon failed, or the key has ended. Do not try again. */
    REJECTED,
    /** A passing condition. Connect again, to this gateway or another. */
    RETRY,
    /** Another connection has taken the session. */
    REPLACED,
    /** This gateway lacks reports after the given sequence. Try another, or log on with 0. */
    CANNOT_RESUME,
    /** A message was malformed or out of place. */
    PROTOCOL_ERROR;

    private static final LogoutReason[] VALUES = values();

    /** The value with this code, which is its ordinal; null for one that this version does not know. */
    public static LogoutReason of(int code) {
        return code >= 0 && code < VALUES.length ? VALUES[code] : null;
    }
}
