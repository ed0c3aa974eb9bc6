package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record VisibleOrderChange(
        String action, String orderId, BigDecimal price, long amount, String direction, Long tradedAmount) {}
