package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ClassReport(
        String symbol,
        BigDecimal interest,
        BigDecimal principal,
        BigDecimal residual,
        BigDecimal balance,
        BigDecimal interestArrears,
        BigDecimal expectedLoss) {}
