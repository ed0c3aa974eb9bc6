package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record ReportedLoad(long jobId, JobLoad load) {}
