package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record ErrorName(long code, String message) {}
