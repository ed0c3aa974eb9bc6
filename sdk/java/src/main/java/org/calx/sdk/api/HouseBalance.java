package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record HouseBalance(String currency, BigDecimal fees, BigDecimal capital, BigDecimal bank) {}
