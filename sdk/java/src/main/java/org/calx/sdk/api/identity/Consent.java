package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Consent(long userId, long accountId, String termsVersion, long acceptedAt) {}
