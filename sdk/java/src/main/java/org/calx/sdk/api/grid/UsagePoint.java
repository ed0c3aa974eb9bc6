package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record UsagePoint(long timeS, Long utilisationPercent, Long memoryPercent, Long powerW) {}
