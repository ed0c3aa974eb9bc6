package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record LeaseView(
        long leaseId,
        String state,
        String tier,
        String model,
        long gpus,
        String provider,
        String region,
        boolean simulated,
        List<Slot> nodes,
        long startS,
        long endS,
        BigDecimal price,
        BigDecimal held,
        BigDecimal billed,
        BigDecimal releaseFee,
        long usedS,
        Long energyWh,
        Long carbonG,
        long greenWh,
        boolean disputed,
        boolean extending,
        BigDecimal resalePrice,
        Long deliveryId,
        List<Note> notes) {}
