package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record IdleFloor(long leaseId, BigDecimal price, Long hoursAhead) {}
