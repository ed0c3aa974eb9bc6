// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Cancels an order. */
public final class CancelOrder extends Message<CancelOrder> {
    public static final int TEMPLATE_ID = 12;
    public static final int BLOCK_LENGTH = 16;
    public static final int REQUEST_AT = 0;
    public static final int ORDER_ID_AT = 8;

    public CancelOrder() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Above every earlier request of the session, and below 2^40. Gaps are allowed. */
    public long request() {
        return getLong(REQUEST_AT);
    }

    public CancelOrder request(long value) {
        putLong(REQUEST_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public CancelOrder orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }
}
