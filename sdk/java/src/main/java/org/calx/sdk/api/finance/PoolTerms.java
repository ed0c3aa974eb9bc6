package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record PoolTerms(
        List<Tranche> tranches, BigDecimal fee, BigDecimal sequentialLoss, BigDecimal enforcementLoss) {}
