package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Candle(
        long tick, BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close, long volume, BigDecimal cost) {}
