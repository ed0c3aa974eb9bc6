package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CostLine(
        String product,
        String currency,
        String month,
        BigDecimal budgetHours,
        BigDecimal budget,
        BigDecimal actualHours,
        BigDecimal actual,
        BigDecimal volumeVariance,
        BigDecimal priceVariance,
        BigDecimal hedgeGain,
        BigDecimal premium,
        BigDecimal netCost,
        BigDecimal offset) {}
