package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PendingWithdrawal(
        long id,
        String currency,
        BigDecimal amount,
        BigDecimal fee,
        long priority,
        String address,
        String state,
        String transactionId,
        long createdTimestamp,
        long updatedTimestamp,
        Long confirmedTimestamp,
        long accountId,
        String username,
        boolean stopped) {}
