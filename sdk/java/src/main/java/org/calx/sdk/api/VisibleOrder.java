package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record VisibleOrder(String orderId, BigDecimal price, long amount) {}
