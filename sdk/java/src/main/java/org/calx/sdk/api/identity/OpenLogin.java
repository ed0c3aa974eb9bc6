package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record OpenLogin(String address, boolean isSameNetwork) {}
