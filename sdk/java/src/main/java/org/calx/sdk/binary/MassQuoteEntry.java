// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** One entry of a MassQuote. */
public final class MassQuoteEntry extends GroupEntry<MassQuoteEntry> {
    public static final int BLOCK_LENGTH = 36;
    public static final int INSTRUMENT_ID_AT = 0;
    public static final int BID_TICKS_AT = 4;
    public static final int BID_LOTS_AT = 12;
    public static final int ASK_TICKS_AT = 20;
    public static final int ASK_LOTS_AT = 28;

    public MassQuoteEntry() {
        super(MassQuote.BLOCK_LENGTH, BLOCK_LENGTH);
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public MassQuoteEntry instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public long bidTicks() {
        return getLong(BID_TICKS_AT);
    }

    public MassQuoteEntry bidTicks(long value) {
        putLong(BID_TICKS_AT, value);
        return this;
    }

    /** Lots to work from now on; 0 withdraws the bid, and -1 leaves it as it is. */
    public long bidLots() {
        return getLong(BID_LOTS_AT);
    }

    public MassQuoteEntry bidLots(long value) {
        putLong(BID_LOTS_AT, value);
        return this;
    }

    public long askTicks() {
        return getLong(ASK_TICKS_AT);
    }

    public MassQuoteEntry askTicks(long value) {
        putLong(ASK_TICKS_AT, value);
        return this;
    }

    /** The same for the offer. */
    public long askLots() {
        return getLong(ASK_LOTS_AT);
    }

    public MassQuoteEntry askLots(long value) {
        putLong(ASK_LOTS_AT, value);
        return this;
    }
}
