package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record TransferReceipt(String currency, BigDecimal amount, String type, String state) {}
