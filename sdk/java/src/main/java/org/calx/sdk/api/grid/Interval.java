package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Interval(long leaseId, String node, long fromS, long toS, long units, Long energyJ) {}
