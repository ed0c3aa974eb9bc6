package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OpenLease(
        long leaseId,
        String state,
        String model,
        long gpus,
        long startS,
        long endS,
        String currency,
        BigDecimal price,
        BigDecimal held,
        boolean simulated) {}
