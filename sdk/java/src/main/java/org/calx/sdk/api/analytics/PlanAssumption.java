package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PlanAssumption(
        String model,
        String source,
        String firstDay,
        String lastDay,
        long days,
        BigDecimal gpus,
        BigDecimal committedGpus,
        String committedUntil,
        String currency,
        BigDecimal price,
        BigDecimal leftOut) {}
