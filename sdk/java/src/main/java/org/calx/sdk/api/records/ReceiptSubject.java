package org.calx.sdk.api.records;

/** Generated; the API reference describes its fields. */
public record ReceiptSubject(String kind, long id) {}
