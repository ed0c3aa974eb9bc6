package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record InstanceQuote(
        String provider,
        String region,
        boolean simulated,
        boolean hasNetwork,
        String image,
        String model,
        long gpus,
        BigDecimal price,
        BigDecimal renewalPrice,
        BigDecimal budget,
        BigDecimal hours,
        long diskGb,
        BigDecimal diskPerDay,
        long keepDays,
        Long offerEndS,
        Long maxKeptUntilS,
        BigDecimal held,
        BigDecimal allowance,
        String obstacle,
        BigDecimal commissionPercent) {}
