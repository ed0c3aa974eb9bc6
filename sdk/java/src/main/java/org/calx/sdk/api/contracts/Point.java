package org.calx.sdk.api.contracts;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Point(BigDecimal price, BigDecimal payout) {}
