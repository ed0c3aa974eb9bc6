package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Position(
        String instrumentName,
        String kind,
        String direction,
        long size,
        long sizeCurrency,
        BigDecimal initialMargin,
        BigDecimal maintenanceMargin,
        BigDecimal averageEntryPrice,
        BigDecimal averagePrice,
        BigDecimal markPrice,
        BigDecimal settlementPrice,
        BigDecimal indexPrice,
        BigDecimal floatingProfitLoss,
        BigDecimal totalProfitLoss,
        BigDecimal profitLossSinceEntry,
        BigDecimal realizedProfitLoss,
        BigDecimal settledProfitLoss,
        BigDecimal delta,
        BigDecimal realizedFunding) {}
