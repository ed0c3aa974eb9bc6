package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Update(long revision, long nowS, Plan plan) {}
