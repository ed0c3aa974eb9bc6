package org.calx.sdk.api.bridge;

/** Generated; the API reference describes its fields. */
public record Destination(String destination, long usableS) {}
