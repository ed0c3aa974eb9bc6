package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record QuotingObligation(
        String name,
        String currency,
        String kind,
        String date,
        BigDecimal timeShare,
        BigDecimal timeShareOwed,
        BigDecimal answerShare,
        BigDecimal answerShareOwed,
        boolean kept,
        boolean wholeDate,
        long minAmount,
        BigDecimal maxSpread,
        BigDecimal maxSpreadShare,
        long answerWithin,
        long feeTier,
        long requests,
        long answers,
        Long timeLeft,
        Long answersLeft,
        List<QuotedInstrument> instruments) {}
