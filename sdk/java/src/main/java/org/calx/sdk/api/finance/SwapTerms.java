package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record SwapTerms(
        String model,
        String side,
        String firstDay,
        String lastDay,
        BigDecimal price,
        long minGpuHours,
        long maxGpuHours,
        BigDecimal cap) {}
