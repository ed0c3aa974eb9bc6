package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record HoldingValue(String name, BigDecimal value) {}
