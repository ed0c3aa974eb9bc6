package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record SimulatedOrder(String instrumentName, String direction, Long amount, Long contracts, BigDecimal price) {}
