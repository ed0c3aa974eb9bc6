package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record Activity(long timeS, String kind, String model, long gpus, String provider, boolean simulated) {}
