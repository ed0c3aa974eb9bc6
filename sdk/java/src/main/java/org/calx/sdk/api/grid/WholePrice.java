package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record WholePrice(
        String currency,
        BigDecimal total,
        BigDecimal storage,
        BigDecimal net,
        BigDecimal tax,
        List<BigDecimal> taxPercents,
        String taxation,
        String leaving,
        BigDecimal leavingFee,
        String text) {}
