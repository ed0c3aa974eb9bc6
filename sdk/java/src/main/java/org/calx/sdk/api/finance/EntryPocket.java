package org.calx.sdk.api.finance;

/** Generated; the API reference describes its fields. */
public record EntryPocket(long accountId, String name, String deal) {}
