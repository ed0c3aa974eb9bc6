package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Slot(String node, long units) {}
