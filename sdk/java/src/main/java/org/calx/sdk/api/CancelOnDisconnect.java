package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record CancelOnDisconnect(String scope, boolean enabled, String sessionId, Long grace) {}
