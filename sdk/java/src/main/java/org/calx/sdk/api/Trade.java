package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Trade(
        String tradeId,
        long tradeSeq,
        String instrumentName,
        long timestamp,
        String direction,
        BigDecimal price,
        long amount,
        long contracts,
        long tickDirection,
        BigDecimal markPrice,
        BigDecimal indexPrice,
        String comboId,
        String comboTradeId) {}
