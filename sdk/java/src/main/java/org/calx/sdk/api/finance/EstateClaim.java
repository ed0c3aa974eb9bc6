package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record EstateClaim(long rank, String kind, Long id, Long holder, BigDecimal unpaid, BigDecimal dividend) {}
