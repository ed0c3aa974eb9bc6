package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record EntryPocket(long accountId, String name, String deal) {}
