package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Generated; the API reference describes its fields. */
public record Instrument(
        String instrumentName,
        long instrumentId,
        String kind,
        String instrumentType,
        String settlementPeriod,
        String baseCurrency,
        String quoteCurrency,
        String counterCurrency,
        String settlementCurrency,
        String priceIndex,
        long contractSize,
        String unitName,
        BigDecimal tickSize,
        List<JsonNode> tickSizeSteps,
        long minTradeAmount,
        boolean isActive,
        String state,
        long creationTimestamp,
        long expirationTimestamp,
        String optionType,
        BigDecimal strike,
        String futureType,
        String exerciseStyle,
        String exercisedInto,
        DeliveryTerms delivery,
        Long paymentDays,
        Long blockTradeMinTradeAmount,
        String matchingAlgorithm,
        Long minimumAllocation,
        Long topOrderAllocation,
        List<Leg> legs,
        BigDecimal makerCommission,
        BigDecimal takerCommission,
        Long maxTradeAmount,
        BigDecimal maxOrderValue,
        Long positionLimit,
        BigDecimal marketProtection,
        BigDecimal makerFeePerLot,
        BigDecimal takerFeePerLot,
        BigDecimal settlementFeePerLot) {}
