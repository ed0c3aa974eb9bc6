package org.calx.sdk.api.analytics;

/** Generated; the API reference describes its fields. */
public record OrphansDecided(long count) {}
