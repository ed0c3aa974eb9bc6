package org.calx.sdk.api.contracts;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Payoff(
        String instrumentName,
        String index,
        String secondIndex,
        String currency,
        String firstDay,
        String lastDay,
        BigDecimal cap,
        BigDecimal fallback,
        long fuel,
        List<BigDecimal> parameters,
        String module) {}
