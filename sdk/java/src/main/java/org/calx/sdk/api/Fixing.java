package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Fixing(String date, long timestamp, BigDecimal price, long contributors, String status) {}
