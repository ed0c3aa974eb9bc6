package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CurrencyQuote(
        long id,
        String state,
        boolean own,
        String currency,
        BigDecimal amount,
        String priceCurrency,
        BigDecimal rate,
        long expiresS,
        String reason) {}
