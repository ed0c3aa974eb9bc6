package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record TwoSidedQuote(String instrumentName, QuoteSide bid, QuoteSide ask) {}
