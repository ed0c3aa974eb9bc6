package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record GroupedBook(
        long timestamp,
        String instrumentName,
        long changeId,
        List<List<BigDecimal>> bids,
        List<List<BigDecimal>> asks) {}
