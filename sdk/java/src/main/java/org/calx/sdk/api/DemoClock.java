package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record DemoClock(long dayMs, boolean paused, boolean skipping) {}
