package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record SlopeEvidence(BigDecimal yearlyChange, BigDecimal indexTrend, long weeks, BigDecimal termTrend) {}
