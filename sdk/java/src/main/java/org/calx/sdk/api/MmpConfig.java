package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MmpConfig(
        long id,
        String indexName,
        String mmpGroup,
        long interval,
        long frozenTime,
        Long quantityLimit,
        BigDecimal deltaLimit,
        BigDecimal vegaLimit,
        Long tradeLimit,
        Long maxQuoteQuantity) {}
