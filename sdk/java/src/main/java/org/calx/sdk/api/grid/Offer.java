package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Offer(
        String model,
        String grade,
        BigDecimal standardUnits,
        String region,
        String provider,
        String interconnect,
        boolean simulated,
        long capacity,
        long available,
        BigDecimal price,
        BigDecimal spotPrice,
        BigDecimal guaranteedPrice,
        Long carbon,
        BigDecimal greenPrice) {}
