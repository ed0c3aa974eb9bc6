package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record OpenedVolume(String ticket, long version, String archive) {}
