package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record VolumeClash(long lostVersion, long jobId, long files, String path, long untilS) {}
