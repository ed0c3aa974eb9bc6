package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BlockLeg(String instrumentName, String direction, BigDecimal price, long amount) {}
