package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record Operator(long senderId, String role) {}
