package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OrderMargin(BigDecimal buy, BigDecimal sell, BigDecimal minPrice, BigDecimal maxPrice) {}
