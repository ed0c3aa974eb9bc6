package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Logs(JobView job, String data, long offset) {}
