package org.calx.sdk.api.bridge;

/** Generated; the API reference describes its fields. */
public record OperatorStep(String command, String fields) {}
