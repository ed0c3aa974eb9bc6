package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Payout(
        long withdrawalId, long accountId, String currency, BigDecimal amount, String state, String refunded) {}
