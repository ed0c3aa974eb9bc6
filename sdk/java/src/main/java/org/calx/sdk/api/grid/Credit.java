package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Credit(String issuer, String serial, String project, long vintage, long tonnes) {}
