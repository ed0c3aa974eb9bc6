package org.calx.sdk.api.home;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record MoneyBalance(String currency, BigDecimal total, BigDecimal withdrawable, List<MoneyPart> parts) {}
