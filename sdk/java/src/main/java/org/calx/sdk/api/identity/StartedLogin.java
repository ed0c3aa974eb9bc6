package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record StartedLogin(String deviceCode, String userCode, long expiresIn, long interval) {}
