package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record FundView(
        long id,
        String symbol,
        String product,
        long leverage,
        BigDecimal fee,
        BigDecimal dealingFee,
        BigDecimal nav,
        long units,
        BigDecimal trackingDifference,
        Map<String, Long> positions,
        List<FundDay> history) {}
