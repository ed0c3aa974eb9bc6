package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record GiveUp(
        long giveUpId,
        String instrumentName,
        long source,
        long destination,
        String direction,
        long amount,
        BigDecimal price) {}
