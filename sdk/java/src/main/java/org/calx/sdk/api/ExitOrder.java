package org.calx.sdk.api;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record ExitOrder(
        String type,
        BigDecimal price,
        BigDecimal triggerPrice,
        String trigger,
        String direction,
        Long amount,
        Boolean reduceOnly,
        String label,
        String timeInForce) {}
