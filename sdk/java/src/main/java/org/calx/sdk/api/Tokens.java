package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record Tokens(String accessToken, String refreshToken, String tokenType, long expiresIn, String scope) {}
