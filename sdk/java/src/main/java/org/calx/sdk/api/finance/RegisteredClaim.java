package org.calx.sdk.api.finance;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record RegisteredClaim(
        long rank,
        String kind,
        Long id,
        boolean inForce,
        Long holder,
        Long poolId,
        List<Long> titleIds,
        BigDecimal amount,
        Long endS) {}
