package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record BatchPlan(
        String folder,
        boolean isBesideFile,
        boolean takesTar,
        Demand demand,
        Quote quote,
        List<LocalMount> uploads,
        long jobs,
        BigDecimal maxTotal,
        BigDecimal budget,
        boolean isQueued,
        List<String> notes) {}
