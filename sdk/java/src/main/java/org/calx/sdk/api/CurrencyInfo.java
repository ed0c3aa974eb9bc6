package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CurrencyInfo(
        String currency,
        String currencyLong,
        String coinType,
        long minConfirmations,
        long feePrecision,
        BigDecimal withdrawalFee) {}
