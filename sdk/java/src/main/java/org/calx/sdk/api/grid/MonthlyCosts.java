package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record MonthlyCosts(
        String month, String currency, BigDecimal total, List<CostLine> lines, List<CostMonth> months) {}
