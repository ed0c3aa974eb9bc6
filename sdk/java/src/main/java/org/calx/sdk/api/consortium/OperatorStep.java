package org.calx.sdk.api.consortium;

/** Generated; the API reference describes its fields. */
public record OperatorStep(String command, String fields) {}
