package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Greeks(BigDecimal delta, BigDecimal gamma, BigDecimal vega, BigDecimal theta) {}
