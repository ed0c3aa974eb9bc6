package org.calx.sdk.api.risk;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record HedgeComparison(
        String currency, BigDecimal curvePrice, BigDecimal rent, BigDecimal move, List<HedgeWay> ways) {}
