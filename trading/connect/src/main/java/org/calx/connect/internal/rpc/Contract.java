package org.calx.connect.internal.rpc;

import java.math.BigDecimal;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An instrument as the venue lists it. At Calx amounts are lots. At Deribit they are in the base currency, and a tick grows with the price. */
public record Contract(JsonNode row) implements Row {
    /** Only a Calx gateway names its units, whatever the configuration takes it for. */
    public boolean isCalx() {
        return row.has("unit_name");
    }

    public int id() {
        return row.path("instrument_id").asInt();
    }

    public boolean isFuture() {
        return "future".equals(text("kind"));
    }

    public boolean isOption() {
        return "option".equals(text("kind"));
    }

    public boolean isCall() {
        return "call".equals(text("option_type"));
    }

    /** Whether its value is price times quantity, which an inverse contract's is not. */
    public boolean isLinear() {
        return "linear".equals(row.path("instrument_type").asString("linear"));
    }

    public boolean isActive() {
        return row.path("is_active").asBoolean(true);
    }

    public String base() {
        return text("base_currency");
    }

    /** In which it settles. */
    public String currency() {
        return row.path("settlement_currency").asString(text("quote_currency"));
    }

    public long expiryMs() {
        return row.path("expiration_timestamp").asLong(0);
    }

    public long strikeMicros() {
        return micros("strike");
    }

    /** The units in a lot, at Calx. */
    public BigDecimal size() {
        return number("contract_size");
    }

    /** The finest of its ticks. */
    public BigDecimal tick() {
        return number("tick_size");
    }

    /** The tick that settings count, at a Calx venue that states one; else 0. */
    public long baseTickMicros() {
        return micros("base_tick_size");
    }

    /** Its ticks at all prices. */
    public Stream<BigDecimal> ticks() {
        return Stream.concat(Stream.of(this), Row.all(row.path("tick_size_steps"), Contract::new).stream())
                .map(Contract::tick)
                .filter(tick -> tick.signum() > 0);
    }

    /** The smallest amount of an order. */
    public BigDecimal minAmount() {
        return isCalx() ? BigDecimal.ONE : number("min_trade_amount");
    }

    /** What an order's amount must be a multiple of. */
    public Stream<BigDecimal> amountSteps() {
        return isCalx() ? Stream.empty() : Stream.of(size(), minAmount()).filter(amount -> amount.signum() > 0);
    }

    /** The amount of a position in it. At Deribit the {@code size} of a future is what it is worth. */
    public BigDecimal amountOf(Position position) {
        return position.number(isFuture() && !isCalx() ? "size_currency" : "size");
    }
}
