package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Candles(
        String status,
        List<Long> ticks,
        List<BigDecimal> open,
        List<BigDecimal> high,
        List<BigDecimal> low,
        List<BigDecimal> close,
        List<Long> volume,
        List<BigDecimal> cost) {}
