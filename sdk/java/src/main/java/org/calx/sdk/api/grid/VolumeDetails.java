package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record VolumeDetails(String name, long keep, boolean isShared, List<VolumeVersion> versions) {}
