package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookBalance(String currency, String account, BigDecimal opening, BigDecimal closing) {}
