package org.calx.sdk.api.identity;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record PayoutSchedule(
        String currency, String every, String address, BigDecimal keep, String nextDate, String problem) {}
