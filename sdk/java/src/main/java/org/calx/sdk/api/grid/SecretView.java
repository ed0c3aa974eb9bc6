package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record SecretView(String variable, boolean shared, Long userId, long timeS) {}
