package org.calx.sdk.api.finance;

/** Generated; the API reference describes its fields. */
public record OperatorStep(String command, String fields) {}
