// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A request had no effect. */
public final class Rejected extends Message<Rejected> {
    public static final int TEMPLATE_ID = 21;
    public static final int BLOCK_LENGTH = 92;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int REQUEST_AT = 16;
    public static final int CODE_AT = 24;
    public static final int TEXT_AT = 28;

    public Rejected() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** 0 if the gateway rejected it; such a rejection may overtake other answers, and is not replayed. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public Rejected sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public Rejected timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long request() {
        return getLong(REQUEST_AT);
    }

    public Rejected request(long value) {
        putLong(REQUEST_AT, value);
        return this;
    }

    /** The error code of JSON-RPC. */
    public int code() {
        return getInt(CODE_AT);
    }

    public Rejected code(int value) {
        putInt(CODE_AT, value);
        return this;
    }

    /** The reject reason, or what is wrong. */
    public String text() {
        return getText(TEXT_AT, 64);
    }

    public Rejected text(CharSequence value) {
        putText(TEXT_AT, 64, value);
        return this;
    }
}
