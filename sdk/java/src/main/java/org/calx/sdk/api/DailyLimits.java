package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record DailyLimits(BigDecimal lowest, BigDecimal highest, boolean widened, Long haltedUntil) {}
