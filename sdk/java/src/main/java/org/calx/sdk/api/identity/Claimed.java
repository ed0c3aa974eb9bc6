package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Claimed(long userId, String token, long expiresAt, String encryptedKey) {}
