// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A waiting order was triggered. */
public final class OrderTriggered extends Message<OrderTriggered> {
    public static final int TEMPLATE_ID = 25;
    public static final int BLOCK_LENGTH = 24;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;

    public OrderTriggered() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderTriggered sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderTriggered timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderTriggered orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }
}
