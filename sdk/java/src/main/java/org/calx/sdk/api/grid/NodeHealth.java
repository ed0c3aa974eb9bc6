package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record NodeHealth(
        String name,
        String state,
        String reason,
        Long temperatureC,
        Long powerW,
        Long utilisationPercent,
        Long memoryPercent,
        Long energyJ) {}
