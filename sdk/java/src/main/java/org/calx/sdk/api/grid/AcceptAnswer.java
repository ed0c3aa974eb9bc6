package org.calx.sdk.api.grid;

/** Generated; the API reference describes its fields. */
public record AcceptAnswer(long tenderId, long answerId) {}
