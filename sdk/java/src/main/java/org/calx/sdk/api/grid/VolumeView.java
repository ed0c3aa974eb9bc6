package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record VolumeView(String name, long bytes, long jobId, boolean isInUse) {}
