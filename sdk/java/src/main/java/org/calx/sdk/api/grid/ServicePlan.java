package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ServicePlan(
        String name,
        boolean isUpdate,
        BatchPlan replica,
        long minReplicas,
        long maxReplicas,
        BigDecimal maxPrice,
        BigDecimal budget,
        BigDecimal allowance,
        BigDecimal commissionPercent) {}
