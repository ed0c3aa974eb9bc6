package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record PositionMode(String mode) {}
