package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookStress(String product, String scenario, BigDecimal change) {}
