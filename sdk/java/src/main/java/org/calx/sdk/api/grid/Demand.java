package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Demand(
        String model,
        long gpus,
        BigDecimal hours,
        BigDecimal maxPrice,
        String tier,
        Long startS,
        String grade,
        String region,
        Long flexibleHours) {}
