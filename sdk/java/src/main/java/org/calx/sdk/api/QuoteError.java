package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record QuoteError(String instrumentName, String side, ErrorName error) {}
