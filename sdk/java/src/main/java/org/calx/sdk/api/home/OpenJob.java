package org.calx.sdk.api.home;

/** Generated; the API reference describes its fields. */
public record OpenJob(long jobId, String name, long leaseId, String state) {}
