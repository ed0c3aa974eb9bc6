package org.calx.sdk.api.risk;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record WaitingOrder(String instrumentName, long amount, BigDecimal price) {}
