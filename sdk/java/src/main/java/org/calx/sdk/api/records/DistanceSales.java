package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record DistanceSales(long year, String country, String currency, BigDecimal net) {}
