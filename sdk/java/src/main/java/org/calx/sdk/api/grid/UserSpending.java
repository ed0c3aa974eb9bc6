package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record UserSpending(long userId, BigDecimal budget, BigDecimal billed, BigDecimal held) {}
