package org.calx.sdk.api.risk;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record CappedExits(List<CappedOffer> exits, List<WaitingHedge> waiting) {}
