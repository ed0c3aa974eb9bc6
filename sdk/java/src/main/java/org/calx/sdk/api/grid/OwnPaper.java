package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OwnPaper(
        String number,
        String title,
        String month,
        String issued,
        String currency,
        BigDecimal tax,
        BigDecimal total,
        boolean isSale,
        boolean hasUbl) {}
