package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record InstanceView(
        String name,
        String state,
        String message,
        String image,
        String model,
        long gpus,
        boolean filesOnly,
        String provider,
        String region,
        boolean simulated,
        Long leaseId,
        Long jobId,
        List<Long> ports,
        BigDecimal price,
        BigDecimal budget,
        long idleMinutes,
        long diskLeaseId,
        long diskGb,
        BigDecimal diskPerDay,
        long keepDays,
        long keptUntilS,
        BigDecimal cost) {}
