package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MonthStress(String future, BigDecimal fall, BigDecimal rise, boolean canBeNegative) {}
