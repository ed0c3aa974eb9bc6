package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record UserInfo(long userId, String username, String role, long accountId, String method) {}
