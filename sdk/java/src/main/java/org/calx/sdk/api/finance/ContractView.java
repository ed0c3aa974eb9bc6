package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ContractView(
        long leaseId, String model, boolean simulated, long endS, BigDecimal earned, BigDecimal unpaid) {}
