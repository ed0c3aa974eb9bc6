package org.calx.sdk.api.analytics;

/** Generated; the API reference describes its fields. */
public record BillAnswers(String period, String currency, String price, String commitment) {}
