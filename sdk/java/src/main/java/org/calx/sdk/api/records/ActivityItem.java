package org.calx.sdk.api.records;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ActivityItem(
        long id,
        long timeMs,
        String kind,
        String currency,
        BigDecimal amount,
        BigDecimal held,
        BigDecimal fee,
        String instrumentName,
        Long lots,
        BigDecimal price,
        String service,
        String purpose,
        String subject,
        Long subjectId,
        Long fromS,
        Long toS,
        BigDecimal hours,
        ReceiptSubject receipt) {}
