package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ContractMonth(long startS, long endS, long dueS, BigDecimal price, BigDecimal rent, Long leaseId) {}
