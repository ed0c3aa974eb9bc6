package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OfferView(long id, String symbol, long seller, long units, BigDecimal price) {}
