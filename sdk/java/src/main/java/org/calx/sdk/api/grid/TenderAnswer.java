package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record TenderAnswer(
        long answerId,
        String provider,
        boolean simulated,
        BigDecimal price,
        BigDecimal rent,
        BigDecimal firstInstalment,
        BigDecimal buyerDeposit,
        BigDecimal providerDeposit,
        String confirmation) {}
