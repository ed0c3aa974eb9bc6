package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record SettlementProgress(long done, long all) {}
