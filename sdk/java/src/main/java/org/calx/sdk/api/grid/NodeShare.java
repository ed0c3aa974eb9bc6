package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record NodeShare(String node, long cores, long memoryMib, long diskMib) {}
