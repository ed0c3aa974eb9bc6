package org.calx.sdk.api.analytics;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record RentTracking(
        long days,
        BigDecimal rentChange,
        BigDecimal indexChange,
        BigDecimal recovered,
        BigDecimal error,
        boolean poor) {}
