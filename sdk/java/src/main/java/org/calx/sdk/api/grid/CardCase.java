package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CardCase(
        String kind, long accountId, Long paymentId, String stripeId, String currency, BigDecimal amount) {}
