package org.calx.sdk.api.analytics;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record BookDay(
        String date,
        String currency,
        BigDecimal value,
        BigDecimal valueAtRisk,
        BigDecimal stressLoss,
        BigDecimal cashNeed,
        BigDecimal openHours,
        List<String> alerts) {}
