package org.calx.sdk.api.home;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record OpenLoan(
        long loanId,
        String role,
        String state,
        String currency,
        BigDecimal outstanding,
        BigDecimal instalment,
        Long nextDueS) {}
