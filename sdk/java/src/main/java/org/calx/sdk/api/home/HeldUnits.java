package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record HeldUnits(String symbol, long units, String currency, BigDecimal value, BigDecimal investing) {}
