package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Backstop(String product, long amount, BigDecimal discount) {}
