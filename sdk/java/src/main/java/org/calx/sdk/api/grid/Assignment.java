package org.calx.sdk.api.grid;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Assignment(
        long leaseId,
        String tenant,
        String model,
        List<Slot> slots,
        long startS,
        long endS,
        boolean preemptible,
        String metering) {}
