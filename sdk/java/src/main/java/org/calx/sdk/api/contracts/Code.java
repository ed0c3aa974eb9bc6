package org.calx.sdk.api.contracts;

/** Generated; the API reference describes its fields. */
public record Code(String base64) {}
