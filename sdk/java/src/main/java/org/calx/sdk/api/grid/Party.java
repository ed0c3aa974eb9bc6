package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Party(String name, String taxId, String address, String phone, String bank, String bankAccount) {}
