package org.calx.sdk.api.treasury;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Entry(
        long id, long timeMs, String currency, String debit, String credit, BigDecimal amount, String reference) {}
