package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ReceivableQuote(
        String buyerRating, BigDecimal shortfallShare, long days, BigDecimal rate, BigDecimal price) {}
