package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record FeeTier(String currency, long tier, String feeType, BigDecimal makerFee, BigDecimal takerFee) {}
