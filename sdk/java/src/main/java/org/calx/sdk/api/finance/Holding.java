package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Holding(String symbol, long units, long redeeming, BigDecimal investing, BigDecimal owed) {}
