package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ResidualPut(String index, long gpus, BigDecimal strike, String expiry) {}
