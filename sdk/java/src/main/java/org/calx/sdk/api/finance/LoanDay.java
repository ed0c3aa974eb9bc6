package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record LoanDay(long timeS, BigDecimal debt, BigDecimal collateralValue, BigDecimal ltv) {}
