package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record ClusterOffer(
        long clusterId,
        boolean listed,
        Long endS,
        List<String> features,
        List<MaintenanceView> maintenance,
        List<NodeOffer> nodes) {}
