package org.calx.sdk.api.supervision;

/** Generated; the API reference describes its fields. */
public record Note(long timeMs, String author, String step, String text) {}
