package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record DrawnSlot(long leaseId, long workloadLeaseId, String node, long units, long fromS, long toS) {}
