package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookEntry(
        String reference,
        String product,
        String type,
        String month,
        String lastMonth,
        BigDecimal quantity,
        BigDecimal price,
        BigDecimal floor,
        BigDecimal barrier,
        String knock,
        String signed,
        BigDecimal leverage,
        BigDecimal volatility,
        BigDecimal premium) {}
