package org.calx.sdk.api.grid;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record CreditView(
        String issuer, String project, long vintage, boolean own, long grams, BigDecimal price, Long leaseId) {}
