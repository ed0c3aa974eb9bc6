package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record InstrumentState(String instrumentName, String state, long timestamp) {}
