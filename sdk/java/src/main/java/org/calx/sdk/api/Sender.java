package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record Sender(long senderId, String role, Long accountId, boolean signs) {}
