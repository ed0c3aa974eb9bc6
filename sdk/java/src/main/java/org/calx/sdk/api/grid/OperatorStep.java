package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record OperatorStep(String command, String fields) {}
