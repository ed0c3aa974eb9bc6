package org.calx.sdk.api;

/** Generated; the API reference describes its fields. */
public record ProcessStatus(
        String name, String kind, String state, Long behindBytes, Long connections, Long behindEvents) {}
