package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record TenderTerms(
        String model, long gpus, long startS, long months, String pricing, String grade, String region) {}
