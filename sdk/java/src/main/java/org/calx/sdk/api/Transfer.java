package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Transfer(
        long id,
        String type,
        String state,
        String currency,
        BigDecimal amount,
        String direction,
        String otherSide,
        long createdTimestamp,
        long updatedTimestamp) {}
