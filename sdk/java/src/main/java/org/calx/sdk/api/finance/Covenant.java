package org.calx.sdk.api.finance;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record Covenant(
        String ratio, BigDecimal limit, Long windowMonths, Long firstMonth, Long cureDays, String consequence) {}
