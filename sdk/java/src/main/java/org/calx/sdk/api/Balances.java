package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Balances(
        String currency,
        BigDecimal balance,
        BigDecimal equity,
        BigDecimal marginBalance,
        BigDecimal initialMargin,
        BigDecimal maintenanceMargin,
        BigDecimal projectedInitialMargin,
        BigDecimal projectedMaintenanceMargin,
        BigDecimal availableFunds,
        BigDecimal availableWithdrawalFunds,
        BigDecimal sessionUpl,
        BigDecimal futuresSessionUpl,
        BigDecimal futuresPl,
        BigDecimal totalPl,
        BigDecimal optionsValue,
        boolean portfolioMarginingEnabled,
        boolean crossCollateralEnabled) {}
