package org.calx.sdk.api.risk;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CappedOffer(
        String currency,
        BigDecimal price,
        BigDecimal low,
        BigDecimal high,
        BigDecimal cash,
        boolean waits,
        CappedTrade trade,
        String obstacle) {}
