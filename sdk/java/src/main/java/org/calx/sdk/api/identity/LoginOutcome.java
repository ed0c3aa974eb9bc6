package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record LoginOutcome(String state, String clientId, String clientSecret) {}
