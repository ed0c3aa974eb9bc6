package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record PortfolioAuction(
        long auctionId,
        String currency,
        long endsTimestamp,
        String state,
        List<AuctionedPosition> positions,
        BigDecimal bid,
        String outcome,
        BigDecimal soldFor) {}
