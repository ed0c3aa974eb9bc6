package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record LastFixing(String date, BigDecimal price, long contributors, String status) {}
