package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Quote(
        String provider,
        String region,
        String grade,
        boolean simulated,
        long nodes,
        long startS,
        long endS,
        BigDecimal price,
        BigDecimal total) {}
