package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record VolumeVersion(long version, String archive, long bytes, long savedS, long jobId) {}
