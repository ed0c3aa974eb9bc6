package org.calx.sdk.api.supervision;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Line(
        String instrumentName,
        BigDecimal open,
        BigDecimal high,
        BigDecimal low,
        BigDecimal close,
        BigDecimal settlement,
        long volume,
        long blockVolume,
        long openInterest,
        BigDecimal spreadTicks,
        BigDecimal depthLots,
        BigDecimal impactTicks) {}
