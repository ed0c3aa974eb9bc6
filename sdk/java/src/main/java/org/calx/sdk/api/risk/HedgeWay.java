package org.calx.sdk.api.risk;

import java.math.BigDecimal;

/** Generated; the API reference describes its fields. */
public record HedgeWay(String kind, BigDecimal price, BigDecimal cashNow, BigDecimal cashAtWorst, BigDecimal low, BigDecimal high, String obstacle) {}
