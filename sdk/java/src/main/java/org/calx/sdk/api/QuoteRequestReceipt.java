package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record QuoteRequestReceipt(String requestId, long expiresTimestamp) {}
