package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Settlement(
        String type,
        long timestamp,
        String businessDate,
        String instrumentName,
        long position,
        BigDecimal markPrice,
        BigDecimal indexPrice,
        BigDecimal profitLoss,
        BigDecimal sessionProfitLoss,
        BigDecimal funding) {}
