package org.calx.sdk.api.records;

/** Generated; the API reference describes its fields. */
public record Party(String name, String taxId, String address, String phone, String bank, String bankAccount) {}
