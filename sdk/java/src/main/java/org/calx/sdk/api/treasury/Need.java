package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Need(String currency, BigDecimal shortfall, BigDecimal uncovered) {}
