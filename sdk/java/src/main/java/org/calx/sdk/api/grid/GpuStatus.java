package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record GpuStatus(String gpu, String state, GpuProblem problem) {}
