package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Deposit(
        String currency,
        BigDecimal amount,
        String address,
        String state,
        String transactionId,
        long receivedTimestamp,
        long updatedTimestamp) {}
