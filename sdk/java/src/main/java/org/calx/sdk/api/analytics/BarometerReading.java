package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BarometerReading(
        String date, String measure, String scope, BigDecimal value, String status, boolean simulated, String note) {}
