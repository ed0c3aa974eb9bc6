package org.calx.sdk.api.bridge;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Rules(List<String> signers, long quorum, long priceQuorum, long largeQuorum, long dailyLimitMicros) {}
