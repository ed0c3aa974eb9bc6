// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A request was carried out. It follows the reports that the request caused. */
public final class Applied extends Message<Applied> {
    public static final int TEMPLATE_ID = 20;
    public static final int BLOCK_LENGTH = 32;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int REQUEST_AT = 16;
    public static final int ORDER_ID_AT = 24;

    public Applied() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public Applied sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public Applied timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long request() {
        return getLong(REQUEST_AT);
    }

    public Applied request(long value) {
        putLong(REQUEST_AT, value);
        return this;
    }

    /** The order that it entered, changed or cancelled. */
    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public Applied orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }
}
