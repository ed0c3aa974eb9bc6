package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BilledMonth(
        String model, String month, String currency, BigDecimal hours, BigDecimal cost, BigDecimal price) {}
