package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CostLine(
        String workload, String type, Long userId, String item, String model, BigDecimal hours, BigDecimal amount) {}
