package org.calx.sdk.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookSummary(
        String instrumentName,
        long creationTimestamp,
        String baseCurrency,
        String quoteCurrency,
        String state,
        BigDecimal last,
        BigDecimal bidPrice,
        BigDecimal askPrice,
        BigDecimal midPrice,
        BigDecimal markPrice,
        BigDecimal indexPrice,
        BigDecimal estimatedDeliveryPrice,
        BigDecimal settlementPrice,
        long openInterest,
        BigDecimal markIv,
        BigDecimal underlyingPrice,
        BigDecimal currentFunding,
        @JsonProperty("funding_8h") BigDecimal funding8h,
        BusinessDayStats businessDay,
        BigDecimal high,
        BigDecimal low,
        BigDecimal priceChange,
        long volume,
        BigDecimal volumeNotional,
        BigDecimal volumeUsd) {}
