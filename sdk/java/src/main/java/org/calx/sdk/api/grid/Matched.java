package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Matched(long retiredWh, long buyingWh, BigDecimal cost) {}
