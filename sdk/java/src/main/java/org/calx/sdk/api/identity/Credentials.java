package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Credentials(String clientId, String clientSecret, long expiresAt, String username, String role) {}
