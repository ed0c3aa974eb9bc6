package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BusinessDayStats(BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal priceChange, long volume) {}
