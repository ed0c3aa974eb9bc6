package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PaperTax(
        String number,
        long accountId,
        String side,
        String category,
        String country,
        String taxId,
        BigDecimal rate,
        String currency,
        BigDecimal net,
        BigDecimal tax) {}
