package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record LeaseCost(long leaseId, BigDecimal billed, BigDecimal accrued, RenewalTerms renewal, String warning) {}
