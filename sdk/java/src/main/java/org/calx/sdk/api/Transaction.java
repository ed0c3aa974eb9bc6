package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Transaction(
        long id,
        long userSeq,
        String type,
        long timestamp,
        long userId,
        String username,
        String currency,
        BigDecimal cashflow,
        BigDecimal commission,
        BigDecimal change,
        BigDecimal balance,
        String side,
        String instrumentName,
        Long position,
        BigDecimal price,
        String priceCurrency,
        Long amount,
        Long contracts,
        String tradeId,
        String orderId,
        String userRole,
        BigDecimal interestPl,
        TransactionInfo info) {}
