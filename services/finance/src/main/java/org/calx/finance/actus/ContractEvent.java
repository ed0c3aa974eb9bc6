package org.calx.finance.actus;

import java.math.BigDecimal;
import java.time.LocalDateTime;

/** An event and the contract's state after it. Amounts are in the contract's currency, and positive for what its holder receives or owns. */
public record ContractEvent(
        LocalDateTime eventDate,
        EventType eventType,
        BigDecimal payoff,
        String currency,
        BigDecimal notionalPrincipal,
        BigDecimal nominalInterestRate,
        BigDecimal accruedInterest) {}
