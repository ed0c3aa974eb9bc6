package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PricePoint(
        long timeS, BigDecimal price, BigDecimal spotPrice, long capacity, long available, boolean simulated) {}
