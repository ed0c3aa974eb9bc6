package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record IssuedPaper(
        String number,
        String title,
        long accountId,
        String issued,
        String currency,
        BigDecimal tax,
        BigDecimal total) {}
