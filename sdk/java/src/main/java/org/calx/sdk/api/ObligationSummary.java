package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ObligationSummary(
        String name,
        String currency,
        String kind,
        String date,
        BigDecimal timeShare,
        BigDecimal timeShareOwed,
        BigDecimal answerShare,
        BigDecimal answerShareOwed,
        boolean kept) {}
