package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PublicBlockLeg(String instrumentName, BigDecimal price, long amount) {}
