package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record RentalTrade(
        String provider,
        String group,
        String region,
        String model,
        String tier,
        BigDecimal price,
        BigDecimal gpuHours,
        boolean simulated) {}
