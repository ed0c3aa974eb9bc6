package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record DepositAddress(String address, String currency, String type) {}
