package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record RentAdjustment(long startS, long endS, BigDecimal price, BigDecimal amount, boolean paid) {}
