package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record DemoRole(String role, String clientId, String clientSecret, String signingKey) {}
