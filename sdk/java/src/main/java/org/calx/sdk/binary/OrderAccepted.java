// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An order was entered, by any protocol. */
public final class OrderAccepted extends Message<OrderAccepted> {
    public static final int TEMPLATE_ID = 22;
    public static final int BLOCK_LENGTH = 139;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;
    public static final int PRICE_TICKS_AT = 24;
    public static final int QUANTITY_LOTS_AT = 32;
    public static final int FILLED_LOTS_AT = 40;
    public static final int INSTRUMENT_ID_AT = 48;
    public static final int SIDE_AT = 52;
    public static final int TIME_IN_FORCE_AT = 53;
    public static final int CLIENT_ORDER_ID_AT = 54;
    public static final int LABEL_AT = 70;
    public static final int TRIGGER_TICKS_AT = 86;
    public static final int TRAIL_TICKS_AT = 94;
    public static final int DISPLAY_LOTS_AT = 102;
    public static final int MINIMUM_LOTS_AT = 110;
    public static final int GOOD_TIL_NS_AT = 118;
    public static final int QUOTE_GROUP_AT = 126;
    public static final int ORDER_TYPE_AT = 130;
    public static final int TRIGGER_SOURCE_AT = 131;
    public static final int TAKES_PROFIT_AT = 132;
    public static final int WAITING_AT = 133;
    public static final int POST_ONLY_AT = 134;
    public static final int REDUCE_ONLY_AT = 135;
    public static final int SELF_MATCH_AT = 136;
    public static final int AUCTION_ONLY_AT = 137;
    public static final int POSITION_EFFECT_AT = 138;

    public OrderAccepted() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** 0 in the list of open orders. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderAccepted sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderAccepted timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderAccepted orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public OrderAccepted priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public OrderAccepted quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    /** Above 0 only in the list of open orders. */
    public long filledLots() {
        return getLong(FILLED_LOTS_AT);
    }

    public OrderAccepted filledLots(long value) {
        putLong(FILLED_LOTS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public OrderAccepted instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public OrderAccepted side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public TimeInForce timeInForce() {
        return TimeInForce.of(getByte(TIME_IN_FORCE_AT));
    }

    public OrderAccepted timeInForce(TimeInForce value) {
        putByte(TIME_IN_FORCE_AT, value.ordinal());
        return this;
    }

    public String clientOrderId() {
        return getText(CLIENT_ORDER_ID_AT, 16);
    }

    public OrderAccepted clientOrderId(CharSequence value) {
        putText(CLIENT_ORDER_ID_AT, 16, value);
        return this;
    }

    /** Its first 16 characters. */
    public String label() {
        return getText(LABEL_AT, 16);
    }

    public OrderAccepted label(CharSequence value) {
        putText(LABEL_AT, 16, value);
        return this;
    }

    /** Of a stop order; else 0. */
    public long triggerTicks() {
        return version() < 1 ? Long.MIN_VALUE : getLong(TRIGGER_TICKS_AT);
    }

    public OrderAccepted triggerTicks(long value) {
        putLong(TRIGGER_TICKS_AT, value);
        return this;
    }

    /** The distance of a trailing stop; else 0. */
    public long trailTicks() {
        return version() < 1 ? Long.MIN_VALUE : getLong(TRAIL_TICKS_AT);
    }

    public OrderAccepted trailTicks(long value) {
        putLong(TRAIL_TICKS_AT, value);
        return this;
    }

    /** The visible part of an iceberg; else 0. */
    public long displayLots() {
        return version() < 1 ? Long.MIN_VALUE : getLong(DISPLAY_LOTS_AT);
    }

    public OrderAccepted displayLots(long value) {
        putLong(DISPLAY_LOTS_AT, value);
        return this;
    }

    /** Lots that had to trade at once. 0 in the list of open orders. */
    public long minimumLots() {
        return version() < 1 ? Long.MIN_VALUE : getLong(MINIMUM_LOTS_AT);
    }

    public OrderAccepted minimumLots(long value) {
        putLong(MINIMUM_LOTS_AT, value);
        return this;
    }

    /** Venue time at which the rest is cancelled; 0 for none. */
    public long goodTilNs() {
        return version() < 1 ? Long.MIN_VALUE : getLong(GOOD_TIL_NS_AT);
    }

    public OrderAccepted goodTilNs(long value) {
        putLong(GOOD_TIL_NS_AT, value);
        return this;
    }

    /** The number of its MMP group; 0 for none. */
    public int quoteGroup() {
        return version() < 1 ? Integer.MIN_VALUE : getInt(QUOTE_GROUP_AT);
    }

    public OrderAccepted quoteGroup(int value) {
        putInt(QUOTE_GROUP_AT, value);
        return this;
    }

    public OrderType orderType() {
        return version() < 1 ? null : OrderType.of(getByte(ORDER_TYPE_AT));
    }

    public OrderAccepted orderType(OrderType value) {
        putByte(ORDER_TYPE_AT, value.ordinal());
        return this;
    }

    public TriggerSource triggerSource() {
        return version() < 1 ? null : TriggerSource.of(getByte(TRIGGER_SOURCE_AT));
    }

    public OrderAccepted triggerSource(TriggerSource value) {
        putByte(TRIGGER_SOURCE_AT, value.ordinal());
        return this;
    }

    /** A price on the better side triggers it. */
    public boolean takesProfit() {
        return version() >= 1 && getByte(TAKES_PROFIT_AT) == 1;
    }

    public OrderAccepted takesProfit(boolean value) {
        putByte(TAKES_PROFIT_AT, value ? 1 : 0);
        return this;
    }

    /** It waits outside the book for its trigger or its auction. */
    public boolean waiting() {
        return version() >= 1 && getByte(WAITING_AT) == 1;
    }

    public OrderAccepted waiting(boolean value) {
        putByte(WAITING_AT, value ? 1 : 0);
        return this;
    }

    public boolean postOnly() {
        return version() >= 1 && getByte(POST_ONLY_AT) == 1;
    }

    public OrderAccepted postOnly(boolean value) {
        putByte(POST_ONLY_AT, value ? 1 : 0);
        return this;
    }

    public boolean reduceOnly() {
        return version() >= 1 && getByte(REDUCE_ONLY_AT) == 1;
    }

    public OrderAccepted reduceOnly(boolean value) {
        putByte(REDUCE_ONLY_AT, value ? 1 : 0);
        return this;
    }

    public SelfMatch selfMatch() {
        return version() < 1 ? null : SelfMatch.of(getByte(SELF_MATCH_AT));
    }

    public OrderAccepted selfMatch(SelfMatch value) {
        putByte(SELF_MATCH_AT, value.ordinal());
        return this;
    }

    public AuctionOnly auctionOnly() {
        return version() < 1 ? null : AuctionOnly.of(getByte(AUCTION_ONLY_AT));
    }

    public OrderAccepted auctionOnly(AuctionOnly value) {
        putByte(AUCTION_ONLY_AT, value.ordinal());
        return this;
    }

    public PositionEffect positionEffect() {
        return version() < 1 ? null : PositionEffect.of(getByte(POSITION_EFFECT_AT));
    }

    public OrderAccepted positionEffect(PositionEffect value) {
        putByte(POSITION_EFFECT_AT, value.ordinal());
        return this;
    }
}
