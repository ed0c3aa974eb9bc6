package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record AttestedGpu(String uuid, String device, String chip) {}
