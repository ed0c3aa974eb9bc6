package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record Countdown(long timestamp, long timeout, Long triggerTimestamp) {}
