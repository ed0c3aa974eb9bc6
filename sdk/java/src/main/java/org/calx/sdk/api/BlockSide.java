package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BlockSide(
        String instrumentName,
        String direction,
        BigDecimal price,
        long amount,
        boolean exchangeForPhysical,
        Long swapMonths) {}
