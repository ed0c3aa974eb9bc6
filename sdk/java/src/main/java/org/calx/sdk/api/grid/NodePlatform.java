package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record NodePlatform(String node, String gpuVendor, String driver, String processor) {}
