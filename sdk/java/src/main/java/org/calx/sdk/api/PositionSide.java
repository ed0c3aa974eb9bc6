package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PositionSide(
        String direction,
        long size,
        long todaySize,
        long frozenSize,
        BigDecimal averageEntryPrice,
        BigDecimal profitLossSinceEntry) {}
