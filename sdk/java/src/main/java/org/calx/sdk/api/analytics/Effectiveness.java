package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Effectiveness(
        String product,
        long months,
        BigDecimal offset,
        BigDecimal overHedge,
        BigDecimal slope,
        BigDecimal explained,
        Boolean passesOffset,
        Boolean passesRegression) {}
