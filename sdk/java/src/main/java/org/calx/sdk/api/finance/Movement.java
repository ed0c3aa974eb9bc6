package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Movement(
        long id,
        String purpose,
        long documentId,
        long fromAccount,
        Long toAccount,
        BigDecimal amount,
        long timeS,
        String state,
        String reason) {}
