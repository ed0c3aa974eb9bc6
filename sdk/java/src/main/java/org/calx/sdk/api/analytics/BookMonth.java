package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookMonth(String product, String month, BigDecimal rent, BigDecimal hedgeGain, BigDecimal netCost) {}
