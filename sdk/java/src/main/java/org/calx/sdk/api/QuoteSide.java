package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record QuoteSide(BigDecimal price, long amount, Boolean postOnly) {}
