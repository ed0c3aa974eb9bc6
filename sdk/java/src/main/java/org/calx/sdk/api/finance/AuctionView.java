package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record AuctionView(long endsS, BigDecimal minBid, BigDecimal bestBid) {}
