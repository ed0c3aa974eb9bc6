package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record ProductMargin(
        String product,
        String currency,
        BigDecimal requirementBefore,
        BigDecimal requirement,
        BigDecimal scanRisk,
        long activeScenario,
        BigDecimal calendarSpreads,
        BigDecimal calendarCharge,
        BigDecimal deliveryCharge,
        BigDecimal interCommodityCredit,
        BigDecimal shortOptionMinimum,
        BigDecimal fillsAtOnce,
        BigDecimal concentrationCharge,
        BigDecimal arrayMultiplier,
        List<BigDecimal> scenarioLosses,
        List<ValuedInstrument> instruments) {}
