package org.calx.sdk.api.records;

/** Generated; the API reference describes its fields. */
public record BillingDetails(String name, String address, String country, String taxId) {}
