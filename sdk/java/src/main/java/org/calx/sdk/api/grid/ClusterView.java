package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ClusterView(
        long clusterId,
        String name,
        String region,
        String engine,
        boolean simulated,
        long nodes,
        long healthyNodes,
        long units,
        long leasedUnits,
        List<GridPrice> prices) {}
