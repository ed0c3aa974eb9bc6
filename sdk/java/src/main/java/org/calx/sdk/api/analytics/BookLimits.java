package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookLimits(BigDecimal valueAtRisk, BigDecimal stressLoss, BigDecimal cashNeed, BigDecimal openHours) {}
