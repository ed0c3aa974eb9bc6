// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A visible order changed. */
public final class OrderUpdate extends Message<OrderUpdate> {
    public static final int TEMPLATE_ID = 46;
    public static final int BLOCK_LENGTH = 63;
    public static final int SEQUENCE_AT = 0;
    public static final int PREVIOUS_SEQUENCE_AT = 8;
    public static final int TIMESTAMP_NS_AT = 16;
    public static final int INSTRUMENT_ID_AT = 24;
    public static final int ORDER_ID_AT = 28;
    public static final int PRICE_TICKS_AT = 36;
    public static final int SHOWN_LOTS_AT = 44;
    public static final int TRADED_LOTS_AT = 52;
    public static final int SIDE_AT = 60;
    public static final int ACTION_AT = 61;
    public static final int LAST_IN_BOOK_AT = 62;

    public OrderUpdate() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position in the feed. It rises with gaps, and is the same at every gateway. 0 in a snapshot. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderUpdate sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** That of the preceding message in the whole feed. */
    public long previousSequence() {
        return getLong(PREVIOUS_SEQUENCE_AT);
    }

    public OrderUpdate previousSequence(long value) {
        putLong(PREVIOUS_SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderUpdate timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public OrderUpdate instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderUpdate orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public OrderUpdate priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    /** What it shows now; with 0 it has left the book. */
    public long shownLots() {
        return getLong(SHOWN_LOTS_AT);
    }

    public OrderUpdate shownLots(long value) {
        putLong(SHOWN_LOTS_AT, value);
        return this;
    }

    public long tradedLots() {
        return getLong(TRADED_LOTS_AT);
    }

    public OrderUpdate tradedLots(long value) {
        putLong(TRADED_LOTS_AT, value);
        return this;
    }

    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public OrderUpdate side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public BookAction action() {
        return BookAction.of(getByte(ACTION_AT));
    }

    public OrderUpdate action(BookAction value) {
        putByte(ACTION_AT, value.ordinal());
        return this;
    }

    /** The command's last update of this book, which is consistent only then. */
    public boolean lastInBook() {
        return getByte(LAST_IN_BOOK_AT) == 1;
    }

    public OrderUpdate lastInBook(boolean value) {
        putByte(LAST_IN_BOOK_AT, value ? 1 : 0);
        return this;
    }
}
