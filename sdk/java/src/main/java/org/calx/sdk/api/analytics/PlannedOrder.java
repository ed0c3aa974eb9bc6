package org.calx.sdk.api.analytics;

/** Generated; the API reference describes its fields. */
public record PlannedOrder(String product, String month, String instrumentName, long hours, long lots) {}
