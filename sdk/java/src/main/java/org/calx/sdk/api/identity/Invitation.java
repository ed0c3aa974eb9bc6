package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Invitation(long userId, String token, long expiresAt) {}
