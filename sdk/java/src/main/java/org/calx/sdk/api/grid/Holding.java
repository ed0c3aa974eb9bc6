package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Holding(String region, long activeWh, long offeredWh, long retiredWh) {}
