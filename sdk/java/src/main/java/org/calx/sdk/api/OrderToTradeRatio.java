package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OrderToTradeRatio(
        String instrumentName,
        String date,
        long orders,
        long orderAmount,
        long trades,
        long tradeAmount,
        BigDecimal ratio,
        BigDecimal amountRatio) {}
