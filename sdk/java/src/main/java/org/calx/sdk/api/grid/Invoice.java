package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Invoice(
        String reference,
        String month,
        boolean complete,
        Party seller,
        Party buyer,
        String currency,
        BigDecimal rate,
        List<Line> lines,
        BigDecimal net,
        BigDecimal tax,
        BigDecimal gross) {}
