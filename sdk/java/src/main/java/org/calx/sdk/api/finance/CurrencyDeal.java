package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CurrencyDeal(
        long id,
        String state,
        long timeS,
        String boughtCurrency,
        BigDecimal bought,
        String paidCurrency,
        BigDecimal paid,
        BigDecimal rate,
        String reason) {}
