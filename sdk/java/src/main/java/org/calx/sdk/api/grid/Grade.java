package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Grade(
        String gradeClass,
        long unitVersion,
        BigDecimal standardUnits,
        BigDecimal tflops,
        BigDecimal memoryGbps,
        BigDecimal allReduceGbps,
        long measuredS,
        long expiresS) {}
