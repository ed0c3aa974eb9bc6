package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Collateral(
        String name, BigDecimal amount, String currency, BigDecimal price, BigDecimal haircut, BigDecimal value) {}
