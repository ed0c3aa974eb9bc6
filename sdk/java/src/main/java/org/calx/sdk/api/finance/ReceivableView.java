package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ReceivableView(
        long id,
        String state,
        long seller,
        Long investor,
        ReceivableTerms terms,
        ReceivableQuote quote,
        BigDecimal price,
        BigDecimal collected,
        BigDecimal arrears,
        BigDecimal writtenOff) {}
