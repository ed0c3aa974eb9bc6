package org.calx.sdk.api.analytics;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record ExportedUse(
        GpuUsage regular, BigDecimal oneOff, boolean committed, String committedUntil, List<BigDecimal> dailyHours) {}
