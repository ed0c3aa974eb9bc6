package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookPart(
        String product,
        String part,
        BigDecimal value,
        BigDecimal delta,
        BigDecimal gamma,
        BigDecimal vega,
        BigDecimal theta) {}
