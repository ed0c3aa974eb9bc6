package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.Map;

/** Generated; the API reference describes its fields. */
public record Subaccount(
        long id,
        String username,
        String type,
        Long memberId,
        String segregation,
        BigDecimal dailyFeeLimit,
        Map<String, AccountSummary> portfolio) {}
