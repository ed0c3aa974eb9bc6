package org.calx.sdk.api.records;

/** Generated; the API reference describes its fields. */
public record SavedDetails(BillingDetails details) {}
