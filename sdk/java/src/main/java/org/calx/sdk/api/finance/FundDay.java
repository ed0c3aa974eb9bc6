package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record FundDay(String date, BigDecimal nav, BigDecimal benchmark) {}
