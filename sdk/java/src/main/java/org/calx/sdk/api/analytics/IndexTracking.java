package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record IndexTracking(
        String product, BigDecimal tradeWeight, RentTracking venue, RentTracking own, String warning, String advice) {}
