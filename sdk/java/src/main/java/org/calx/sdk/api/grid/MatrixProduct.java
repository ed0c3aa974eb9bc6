package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record MatrixProduct(long seed, long devices, long rows, long depth, long width) {}
