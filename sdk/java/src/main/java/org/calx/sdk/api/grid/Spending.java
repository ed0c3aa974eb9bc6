package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Spending(BigDecimal budget, BigDecimal billed, BigDecimal held) {}
