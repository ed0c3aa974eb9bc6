package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record FolderRoom(String ticket, long offsetBytes, long maxBytes) {}
