// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The first message of an order entry connection. */
public final class Logon extends Message<Logon> {
    public static final int TEMPLATE_ID = 1;
    public static final int BLOCK_LENGTH = 319;
    public static final int AFTER_SEQUENCE_AT = 0;
    public static final int TIMESTAMP_MS_AT = 8;
    public static final int GUARD_ID_AT = 16;
    public static final int GRACE_MS_AT = 24;
    public static final int SESSION_AT = 28;
    public static final int HEARTBEAT_SECONDS_AT = 29;
    public static final int CANCEL_ON_DISCONNECT_AT = 30;
    public static final int KEY_ID_AT = 31;
    public static final int NONCE_AT = 95;
    public static final int PROOF_AT = 159;

    public Logon() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** The last report that the client has processed; 0 to start anew with the open orders. */
    public long afterSequence() {
        return getLong(AFTER_SEQUENCE_AT);
    }

    public Logon afterSequence(long value) {
        putLong(AFTER_SEQUENCE_AT, value);
        return this;
    }

    /** The signed time, in milliseconds since 1970; 0 if the proof is the secret itself. */
    public long timestampMs() {
        return getLong(TIMESTAMP_MS_AT);
    }

    public Logon timestampMs(long value) {
        putLong(TIMESTAMP_MS_AT, value);
        return this;
    }

    /** From the previous LogonAccepted, to keep the orders that cancel on disconnect still holds; else 0. */
    public long guardId() {
        return getLong(GUARD_ID_AT);
    }

    public Logon guardId(long value) {
        putLong(GUARD_ID_AT, value);
        return this;
    }

    /** With cancelOnDisconnect ON: how long orders outlive a broken connection, up to 60,000. */
    public int graceMs() {
        return getInt(GRACE_MS_AT);
    }

    public Logon graceMs(int value) {
        putInt(GRACE_MS_AT, value);
        return this;
    }

    /** The account's session, 1 to 127; 0 to read reports only. */
    public int session() {
        return getByte(SESSION_AT);
    }

    public Logon session(int value) {
        putByte(SESSION_AT, value);
        return this;
    }

    /** 1 to 60. Three silent intervals end the connection. */
    public int heartbeatSeconds() {
        return getByte(HEARTBEAT_SECONDS_AT);
    }

    public Logon heartbeatSeconds(int value) {
        putByte(HEARTBEAT_SECONDS_AT, value);
        return this;
    }

    public CancelOnDisconnect cancelOnDisconnect() {
        return CancelOnDisconnect.of(getByte(CANCEL_ON_DISCONNECT_AT));
    }

    public Logon cancelOnDisconnect(CancelOnDisconnect value) {
        putByte(CANCEL_ON_DISCONNECT_AT, value.ordinal());
        return this;
    }

    public String keyId() {
        return getText(KEY_ID_AT, 64);
    }

    public Logon keyId(CharSequence value) {
        putText(KEY_ID_AT, 64, value);
        return this;
    }

    /** The signed nonce. */
    public String nonce() {
        return getText(NONCE_AT, 64);
    }

    public Logon nonce(CharSequence value) {
        putText(NONCE_AT, 64, value);
        return this;
    }

    /** The signature of public/auth in hexadecimal, or the secret. */
    public String proof() {
        return getText(PROOF_AT, 160);
    }

    public Logon proof(CharSequence value) {
        putText(PROOF_AT, 160, value);
        return this;
    }
}
