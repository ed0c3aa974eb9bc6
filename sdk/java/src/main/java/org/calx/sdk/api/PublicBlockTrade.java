package org.calx.sdk.api;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record PublicBlockTrade(String id, long timestamp, String kind, List<PublicBlockLeg> trades) {}
