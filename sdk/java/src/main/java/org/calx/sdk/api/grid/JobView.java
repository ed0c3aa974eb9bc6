package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record JobView(
        long jobId, String name, long leaseId, String state, long attempt, Long exitCode, String message) {}
