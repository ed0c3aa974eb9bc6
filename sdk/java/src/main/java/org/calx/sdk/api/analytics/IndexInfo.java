package org.calx.sdk.api.analytics;

/** Generated; the API reference describes its fields. */
public record IndexInfo(
        String product,
        String benchmark,
        String productClass,
        String currency,
        String unit,
        String model,
        String region,
        String methodPage,
        long fixings,
        LastFixing last) {}
