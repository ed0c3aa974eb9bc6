package org.calx.sdk.api.grid;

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
        Long utilisationPercent) {}
