package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Set;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.RecentIds;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/** A future or an option as the venue lists it, with its last ticker and what is held. Lots are the venue's amounts, which must be whole. */
final class Listed implements ListedInstrument {
    private static final int MICRO_DIGITS = 6;

    final int id;
    final String name;
    private final String base;
    final String currency;
    private final long expiryMs;
    final BigDecimal tick;
    private final int units;
    private final boolean isOption;
    private final boolean isCall;
    private final long strikeMicros;
    private final RecentIds seenTrades = new RecentIds();
    private boolean isOpen;
    private long markMicros;
    private long[] bestTicks = {Month.NO_PRICE, Month.NO_PRICE};
    private long[] bestLots = {0, 0};
    private long lots;
    private long paidTicks;

    /** From a row of {@code public/get_instruments}. */
    Listed(JsonNode row) {
        id = row.path("instrument_id").asInt();
        name = row.path("instrument_name").asString();
        base = row.path("base_currency").asString();
        currency = row.path("settlement_currency")
                .asString(row.path("quote_currency").asString());
        expiryMs = row.path("expiration_timestamp").asLong();
        tick = row.path("tick_size").decimalValue();
        units = Math.max(1, row.path("contract_size").asInt(1));
        isOption = "option".equals(row.path("kind").asString());
        isCall = "call".equals(row.path("option_type").asString(""));
        strikeMicros = isOption ? micros(row.path("strike")) : 0;
    }

    /** Whether such a row is a linear future or option of one of the products. */
    static boolean isOf(List<String> products, JsonNode row) {
        return Set.of("future", "option").contains(row.path("kind").asString(""))
                && "linear".equals(row.path("instrument_type").asString("linear"))
                && products.contains(row.path("base_currency").asString(""));
    }

    /** Money or a price in millionths; 0 for what is not known. */
    static long micros(JsonNode number) {
        return number.isNumber()
                ? number.decimalValue()
                        .movePointRight(MICRO_DIGITS)
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .longValueExact()
                : 0;
    }

    @Override
    public long tickMicros() {
        return tick.movePointRight(MICRO_DIGITS).longValueExact();
    }

    long ticks(JsonNode price) {
        return price.isNumber()
                ? price.decimalValue().divide(tick, 0, RoundingMode.HALF_EVEN).longValueExact()
                : Month.NO_PRICE;
    }

    BigDecimal price(long ticks) {
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    /** Takes in a ticker. */
    void tell(JsonNode ticker) {
        isOpen = "open".equals(ticker.path("state").asString("open"));
        markMicros = micros(ticker.path("mark_price"));
        bestLots = new long[] {
            ticker.path("best_bid_amount").asLong(0),
            ticker.path("best_ask_amount").asLong(0)
        };
        // Deribit tells a price of 0 for a side without orders.
        bestTicks = new long[] {
            bestLots[0] == 0 ? Month.NO_PRICE : ticks(ticker.path("best_bid_price")),
            bestLots[1] == 0 ? Month.NO_PRICE : ticks(ticker.path("best_ask_price"))
        };
    }

    /** Takes in an own trade, once. @return its fee in micros */
    long addTrade(JsonNode trade, ProtectionMirror protection) {
        if (!seenTrades.add(trade.path("trade_id").asString())) {
            return 0;
        }
        long sign = "buy".equals(trade.path("direction").asString()) ? 1 : -1;
        paidTicks += sign * ticks(trade.path("price")) * trade.path("amount").asLong();
        protection.fill(id, sign * trade.path("amount").asLong());
        return micros(trade.path("fee"));
    }

    void setLots(long held) {
        lots = held;
    }

    @Override
    public Holding holding() {
        return new Holding(lots, paidTicks);
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public long markMicros() {
        return markMicros;
    }

    @Override
    public long bestTicks(Side side) {
        return bestTicks[side.ordinal()];
    }

    @Override
    public long bestLots(Side side) {
        return bestLots[side.ordinal()];
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public String symbol() {
        return name;
    }

    @Override
    public String product() {
        return base;
    }

    @Override
    public long expiryMs() {
        return expiryMs;
    }

    @Override
    public int unitsPerLot() {
        return units;
    }

    @Override
    public boolean isOption() {
        return isOption;
    }

    @Override
    public boolean isCall() {
        return isCall;
    }

    @Override
    public long strikeMicros() {
        return strikeMicros;
    }
}
