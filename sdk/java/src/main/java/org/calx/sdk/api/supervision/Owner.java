package org.calx.sdk.api.supervision;

/** Generated; the API reference describes its fields. */
public record Owner(String name, long percent, String birthDate, String identifier) {}
