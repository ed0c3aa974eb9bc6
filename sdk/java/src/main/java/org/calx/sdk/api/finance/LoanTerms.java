package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record LoanTerms(
        String model,
        long gpus,
        BigDecimal commitment,
        BigDecimal rate,
        long months,
        BigDecimal runningCost,
        Long lifeMonths,
        Long drawDays,
        Long reserveMonths,
        BigDecimal sweepShare,
        Long graceDays,
        Long hedgeLots,
        BigDecimal hedgeLine,
        List<Covenant> covenants) {}
