package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record GpuProblem(String code, String cause, String remedy, String recovery) {}
