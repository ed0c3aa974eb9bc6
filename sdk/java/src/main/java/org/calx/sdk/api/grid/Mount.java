package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Mount(String volume, String path, String archive) {}
