package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record PendingBlock(String signature, long expiresTimestamp, List<BlockSide> trades) {}
