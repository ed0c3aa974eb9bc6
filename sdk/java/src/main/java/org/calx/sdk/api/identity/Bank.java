package org.calx.sdk.api.identity;

/** Generated; the API reference describes its fields. */
public record Bank(String currency, String holder, String account, String bank) {}
