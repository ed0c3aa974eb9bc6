package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MonthCost(
        String model,
        String currency,
        BigDecimal hours,
        BigDecimal cost,
        long hedgedHours,
        BigDecimal hedgePrice,
        BigDecimal hedgeResult,
        BigDecimal netCost) {}
