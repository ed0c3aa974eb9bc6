package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PaidStorage(long maxGb, BigDecimal price, boolean isUnpaid) {}
