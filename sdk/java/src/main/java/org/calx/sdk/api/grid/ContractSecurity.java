package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ContractSecurity(
        BigDecimal held, BigDecimal guaranteed, BigDecimal titles, BigDecimal required, Long callDueS) {}
