package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record SavedCopy(String archive, long bytes, long savedS, Long keptUntilS, String ticket) {}
