package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record BlockTrade(String id, String signature, long timestamp, List<BlockFill> trades) {}
