package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record SwapView(
        long id,
        String state,
        long holder,
        Long counterparty,
        SwapTerms terms,
        BigDecimal collateral,
        BigDecimal gpuHours,
        BigDecimal index,
        BigDecimal paid) {}
