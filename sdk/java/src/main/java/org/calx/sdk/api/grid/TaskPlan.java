package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record TaskPlan(String folder, boolean isBesideFile, boolean takesTar, Demand demand, Quote quote) {}
