package org.calx.sdk.api.records;

/** Generated; the API reference describes its fields. */
public record StatementConfirmation(String date, String digest, Long confirmedAt) {}
