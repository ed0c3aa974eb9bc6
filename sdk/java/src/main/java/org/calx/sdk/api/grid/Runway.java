package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Runway(
        String workload,
        long leaseId,
        BigDecimal perHour,
        Long untilS,
        String limit,
        Long moneyUntilS,
        Long budgetUntilS) {}
