package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Stats(
        BigDecimal high,
        BigDecimal low,
        BigDecimal priceChange,
        long volume,
        BigDecimal volumeNotional,
        BigDecimal volumeUsd) {}
