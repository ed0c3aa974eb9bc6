package org.calx.sdk.api.bridge;

/** Generated; the API reference describes its fields. */
public record Order(
        String action, long id, String to, String subject, long amount, long time, long deadline, String text) {}
