package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Document(
        String number,
        String title,
        String month,
        String issued,
        String currency,
        BigDecimal tax,
        BigDecimal total,
        String html,
        String ubl) {}
