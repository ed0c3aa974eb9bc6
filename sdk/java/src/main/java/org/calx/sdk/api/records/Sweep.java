package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Sweep(
        long sweepId,
        String currency,
        BigDecimal amount,
        String state,
        String reference,
        String proposedBy,
        String approvedBy) {}
