package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record ReadinessCheck(String id, String kind, String state, String text, String setting, String command) {}
