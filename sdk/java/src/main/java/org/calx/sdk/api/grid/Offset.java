package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Offset(long emissionsG, long retiredG, long buyingG, BigDecimal cost) {}
