package org.calx.sdk.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record TickerChange(
        String type,
        String instrumentName,
        long timestamp,
        BigDecimal bestBidPrice,
        Long bestBidAmount,
        BigDecimal bestAskPrice,
        Long bestAskAmount,
        String state,
        BigDecimal lastPrice,
        BigDecimal markPrice,
        BigDecimal indexPrice,
        BigDecimal estimatedDeliveryPrice,
        BigDecimal settlementPrice,
        Long openInterest,
        BigDecimal markIv,
        BigDecimal underlyingPrice,
        BigDecimal currentFunding,
        @JsonProperty("funding_8h") BigDecimal funding8h,
        BusinessDayStats businessDay,
        BigDecimal minPrice,
        BigDecimal maxPrice,
        BigDecimal impliedBidPrice,
        Long impliedBidAmount,
        BigDecimal impliedAskPrice,
        Long impliedAskAmount,
        DailyLimits dailyLimits,
        VolatilityAuction volatilityAuction,
        BigDecimal indicativePrice,
        Long indicativeAmount,
        Long indicativeSurplus,
        BigDecimal bidIv,
        BigDecimal askIv,
        Greeks greeks,
        Stats stats) {}
