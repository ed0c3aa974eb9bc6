package org.calx.connect.internal.rpc;

import java.math.BigDecimal;
import tools.jackson.databind.JsonNode;

/** A trade, public or of the account. */
public record Trade(JsonNode row) implements Row {
    public String id() {
        return text("trade_id");
    }

    public String orderId() {
        return text("order_id");
    }

    /** Of its order. */
    public String label() {
        return text("label");
    }

    public boolean isBuy() {
        return "buy".equals(text("direction"));
    }

    public BigDecimal amount() {
        return number("amount");
    }

    public BigDecimal price() {
        return number("price");
    }

    public long timestampMs() {
        return row.path("timestamp").asLong(0);
    }

    public long feeMicros() {
        return micros("fee");
    }

    public boolean hasFeeIn(String currency) {
        return row.path("fee").isNumber() && text("fee_currency").equals(currency);
    }

    /** Returns whether a book set its price. Two parties agree on a block's, and those of a spread's legs are assigned. */
    public boolean isPricedInBook() {
        return !row.has("combo_trade_id") && !row.hasNonNull("block_trade_id");
    }
}
