package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record NamedAmount(String currency, String account, BigDecimal amount) {}
