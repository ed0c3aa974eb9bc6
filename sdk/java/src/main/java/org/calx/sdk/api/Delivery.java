package org.calx.sdk.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Delivery(
        long deliveryId,
        String instrumentName,
        long buyer,
        long seller,
        long gpus,
        BigDecimal price,
        long meteredHours,
        long delivered,
        @JsonProperty("short") long shortValue,
        long settledInCash,
        BigDecimal escrow,
        String state) {}
