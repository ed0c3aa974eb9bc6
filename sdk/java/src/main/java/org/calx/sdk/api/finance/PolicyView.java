package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PolicyView(
        long id,
        String state,
        long holder,
        Long insurer,
        PolicyTerms terms,
        PolicyQuote quote,
        BigDecimal premium,
        BigDecimal paid) {}
