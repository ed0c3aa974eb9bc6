package org.calx.sdk.api.bridge;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PendingDeposit(String address, BigDecimal amount, long block) {}
