package org.calx.sdk.api.home;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Wealth(
        String currency,
        BigDecimal total,
        BigDecimal equity,
        BigDecimal cash,
        BigDecimal unsettled,
        BigDecimal margin,
        BigDecimal free,
        BigDecimal held,
        BigDecimal heldForCompute,
        BigDecimal heldForFinance,
        BigDecimal heldForOther,
        BigDecimal options,
        BigDecimal setAside,
        List<TotalDay> history) {}
