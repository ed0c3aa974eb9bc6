package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record PoolReport(
        long month,
        String regime,
        BigDecimal collected,
        BigDecimal fee,
        BigDecimal performing,
        BigDecimal arrears,
        BigDecimal losses,
        List<ClassReport> classes) {}
