package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ClaimView(
        BigDecimal drawn,
        BigDecimal repaid,
        BigDecimal writtenOff,
        BigDecimal outstanding,
        BigDecimal interestPaid,
        BigDecimal arrears) {}
