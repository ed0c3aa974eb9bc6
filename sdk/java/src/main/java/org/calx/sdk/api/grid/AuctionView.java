package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record AuctionView(
        long auctionId,
        String provider,
        String model,
        long nodes,
        long gpusPerNode,
        long startS,
        long endS,
        BigDecimal reservePrice,
        long closesS,
        BigDecimal clearingPrice,
        long soldNodes) {}
