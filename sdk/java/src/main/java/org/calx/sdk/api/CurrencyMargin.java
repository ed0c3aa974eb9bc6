package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CurrencyMargin(
        String currency,
        BigDecimal equity,
        BigDecimal marginBalance,
        BigDecimal requirementBefore,
        BigDecimal requirement,
        BigDecimal added,
        BigDecimal availableFunds,
        boolean accepted) {}
