package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Session(String id, long userId, long createdAt, long expiresAt, String address) {}
