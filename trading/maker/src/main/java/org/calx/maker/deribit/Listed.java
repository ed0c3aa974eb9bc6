package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.RecentIds;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/** A future or an option as the venue lists it, with its last ticker and what is held. Prices and amounts are in its {@link Grid}. */
final class Listed implements ListedInstrument {
    private static final int MICRO_DIGITS = 6;

    final int id;
    final String name;
    private final String base;
    final String currency;
    private final long expiryMs;
    final Grid grid;
    private final boolean isInLots;
    private final int units;
    private final boolean isOption;
    private final boolean isCall;
    private final long strikeMicros;
    private final RecentIds seenTrades = new RecentIds();
    boolean isListed = true;
    private boolean isOpen;
    private long markMicros;
    private final long[] bestTicks = {Month.NO_PRICE, Month.NO_PRICE};
    private final long[] bestLots = {0, 0};
    private long lots;
    private BigDecimal paid = BigDecimal.ZERO;
    private BigDecimal traded = BigDecimal.ZERO;

    /** From a row of {@code public/get_instruments}. */
    Listed(JsonNode row, Grid grid) {
        this.grid = grid;
        isInLots = Grid.isInLots(row);
        id = row.path("instrument_id").asInt();
        name = row.path("instrument_name").asString();
        base = row.path("base_currency").asString();
        currency = row.path("settlement_currency")
                .asString(row.path("quote_currency").asString());
        expiryMs = row.path("expiration_timestamp").asLong();
        units = isInLots
                ? Math.max(1, row.path("contract_size").asInt(1))
                : grid.lot().intValueExact();
        isOption = "option".equals(row.path("kind").asString());
        isCall = "call".equals(row.path("option_type").asString(""));
        strikeMicros = isOption ? micros(row.path("strike")) : 0;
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
        return grid.tick().movePointRight(MICRO_DIGITS).longValueExact();
    }

    /** Takes in a ticker. A best price between two ticks counts as the worse one, at which it can be traded. */
    void tell(JsonNode ticker) {
        isOpen = "open".equals(ticker.path("state").asString("open"));
        markMicros = micros(ticker.path("mark_price"));
        tell(Side.BUY, ticker.path("best_bid_price"), ticker.path("best_bid_amount"), RoundingMode.FLOOR);
        tell(Side.SELL, ticker.path("best_ask_price"), ticker.path("best_ask_amount"), RoundingMode.CEILING);
    }

    /** Stops new quotes until the next ticker. */
    void close() {
        isOpen = false;
    }

    /** Deribit tells a price of 0 for a side without orders. */
    private void tell(Side side, JsonNode price, JsonNode amount, RoundingMode worse) {
        long shown = grid.lots(Grid.number(amount), RoundingMode.UP);
        bestLots[side.ordinal()] = shown;
        bestTicks[side.ordinal()] =
                shown == 0 || !price.isNumber() ? Month.NO_PRICE : grid.ticks(price.decimalValue(), worse);
    }

    /** Takes in an own trade, once. Parts of lots add up. @return its fee in micros */
    long addTrade(JsonNode trade, ProtectionMirror protection) {
        if (!seenTrades.add(trade.path("trade_id").asString())) {
            return 0;
        }
        BigDecimal amount = Grid.number(trade.path("amount"));
        BigDecimal signed = "buy".equals(trade.path("direction").asString()) ? amount : amount.negate();
        paid = paid.add(signed.multiply(Grid.number(trade.path("price"))));
        long before = grid.lots(traded, RoundingMode.UP);
        traded = traded.add(amount);
        long filled = grid.lots(traded, RoundingMode.UP) - before;
        if (filled > 0) {
            protection.fill(id, signed.signum() * filled);
        }
        return micros(trade.path("fee"));
    }

    /** The amount of a position: at Deribit the {@code size} of a future is what it is worth. */
    BigDecimal size(JsonNode position) {
        return Grid.number(position.path(isOption || isInLots ? "size" : "size_currency"));
    }

    /** To the nearest lot. */
    void setHeld(BigDecimal amount) {
        lots = grid.lots(amount, RoundingMode.HALF_EVEN);
    }

    @Override
    public Holding holding() {
        return new Holding(lots, grid.ticks(grid.lots(paid), RoundingMode.HALF_EVEN));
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
