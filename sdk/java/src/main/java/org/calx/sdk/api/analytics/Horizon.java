package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Horizon(
        long steps,
        BigDecimal price,
        BigDecimal low,
        BigDecimal high,
        boolean usesFactors,
        long scored,
        BigDecimal error,
        BigDecimal lastValueError,
        BigDecimal factorsError,
        BigDecimal coverage) {}
