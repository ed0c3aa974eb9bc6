package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record MoneyPart(String kind, BigDecimal amount) {}
