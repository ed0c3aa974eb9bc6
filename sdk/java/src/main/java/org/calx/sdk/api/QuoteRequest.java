package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record QuoteRequest(
        String requestId,
        long expiresTimestamp,
        String instrumentName,
        long timestamp,
        Long amount,
        String side,
        String requester) {}
