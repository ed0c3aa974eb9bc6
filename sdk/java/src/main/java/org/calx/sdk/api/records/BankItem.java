package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record BankItem(String reference, String kind, String date, String currency, BigDecimal amount) {}
