package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BookLine(String date, String currency, String kind, String account, BigDecimal amount) {}
