package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OpenMarginCall(BigDecimal amount, long due, boolean missed) {}
