package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BidView(long id, String symbol, long buyer, long units, BigDecimal price) {}
