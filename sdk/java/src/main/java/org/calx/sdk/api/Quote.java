package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Quote(
        String instrumentName,
        long timestamp,
        BigDecimal bestBidPrice,
        long bestBidAmount,
        BigDecimal bestAskPrice,
        long bestAskAmount) {}
