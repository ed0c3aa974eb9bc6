package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Listing(
        String provider,
        String region,
        String model,
        long units,
        long attestedGpus,
        Long endS,
        List<MaintenanceView> maintenance) {}
