package org.calx.sdk.api.analytics;

/** Generated; the API reference describes its fields. */
public record MadeThing(String kind, String id, String label, Long userId, String keyId, Long waitingSince) {}
