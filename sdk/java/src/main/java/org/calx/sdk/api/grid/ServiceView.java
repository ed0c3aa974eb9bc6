package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record ServiceView(
        String name,
        long version,
        String state,
        long wanted,
        List<ReplicaView> replicas,
        Long lastJobId,
        String message,
        BigDecimal cost,
        BigDecimal budget) {}
