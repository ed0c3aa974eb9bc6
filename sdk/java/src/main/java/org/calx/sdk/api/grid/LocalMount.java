package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record LocalMount(String source, String path) {}
