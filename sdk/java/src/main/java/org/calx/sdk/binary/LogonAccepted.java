// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Follows the instruments and the missed reports or open orders. Requests may be sent from now on. */
public final class LogonAccepted extends Message<LogonAccepted> {
    public static final int TEMPLATE_ID = 2;
    public static final int BLOCK_LENGTH = 28;
    public static final int SEQUENCE_AT = 0;
    public static final int LAST_REQUEST_AT = 8;
    public static final int GUARD_ID_AT = 16;
    public static final int ACCOUNT_ID_AT = 24;

    public LogonAccepted() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** All reports up to here have been sent. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public LogonAccepted sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** No request above this has reached the exchange. 0 if none is known. */
    public long lastRequest() {
        return getLong(LAST_REQUEST_AT);
    }

    public LogonAccepted lastRequest(long value) {
        putLong(LAST_REQUEST_AT, value);
        return this;
    }

    /** 0 without cancel on disconnect. */
    public long guardId() {
        return getLong(GUARD_ID_AT);
    }

    public LogonAccepted guardId(long value) {
        putLong(GUARD_ID_AT, value);
        return this;
    }

    public int accountId() {
        return getInt(ACCOUNT_ID_AT);
    }

    public LogonAccepted accountId(int value) {
        putInt(ACCOUNT_ID_AT, value);
        return this;
    }
}
