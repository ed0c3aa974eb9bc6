package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record Fleet(
        List<ClusterView> clusters,
        BigDecimal earnedThisMonth,
        BigDecimal earned,
        BigDecimal owed,
        BigDecimal bond,
        BigDecimal bondCommitted) {}
