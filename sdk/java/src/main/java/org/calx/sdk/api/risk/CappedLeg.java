package org.calx.sdk.api.risk;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CappedLeg(String instrumentName, String direction, BigDecimal price, long amount) {}
