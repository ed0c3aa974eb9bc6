package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Line(
        String name,
        String lender,
        String currency,
        boolean up,
        BigDecimal limit,
        BigDecimal drawn,
        BigDecimal interest,
        BigDecimal headroom) {}
