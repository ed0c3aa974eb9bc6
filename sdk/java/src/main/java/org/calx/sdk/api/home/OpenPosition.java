package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OpenPosition(
        String instrumentName,
        String currency,
        long lots,
        BigDecimal averagePrice,
        BigDecimal markPrice,
        BigDecimal result) {}
