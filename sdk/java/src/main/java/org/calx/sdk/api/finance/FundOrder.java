package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record FundOrder(long id, String symbol, BigDecimal amount) {}
