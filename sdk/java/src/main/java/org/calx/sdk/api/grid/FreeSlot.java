package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record FreeSlot(long startS, long endS, long capacity, long available) {}
