package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ModelHedge(
        String model,
        String currency,
        String product,
        BigDecimal gpus,
        BigDecimal price,
        BigDecimal ratio,
        long observations,
        BigDecimal explained,
        BigDecimal basisRisk,
        BigDecimal basisStress) {}
