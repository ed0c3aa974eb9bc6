package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Certificate(String issuer, String serial, String region, long hourS, long wh, String technology) {}
