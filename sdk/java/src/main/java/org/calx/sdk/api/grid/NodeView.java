package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record NodeView(
        String name,
        String model,
        long units,
        long leasedUnits,
        String grade,
        long gradeExpiresS,
        String state,
        String reason,
        Long temperatureC,
        Long powerW,
        Long utilisationPercent,
        long healthIndex,
        long failureRiskPercent,
        List<String> anomalies) {}
