package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Invited(String username, String role, String totpSecret, String totpUri) {}
