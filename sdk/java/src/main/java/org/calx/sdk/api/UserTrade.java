package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record UserTrade(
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
        String comboTradeId,
        String orderId,
        String orderType,
        String state,
        String liquidity,
        BigDecimal fee,
        String feeCurrency,
        boolean postOnly,
        boolean reduceOnly,
        boolean riskReducing,
        long userId,
        long eventSequence,
        String matchingId,
        String label) {}
