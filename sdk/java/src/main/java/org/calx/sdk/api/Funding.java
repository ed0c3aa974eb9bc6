package org.calx.sdk.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Funding(
        long timestamp,
        String businessDate,
        BigDecimal indexPrice,
        BigDecimal prevIndexPrice,
        @JsonProperty("interest_1h") BigDecimal interest1h,
        @JsonProperty("interest_8h") BigDecimal interest8h,
        BigDecimal meanMarkPrice,
        BigDecimal funding) {}
