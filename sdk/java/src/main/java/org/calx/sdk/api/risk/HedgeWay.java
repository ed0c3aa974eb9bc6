package org.calx.sdk.api.risk;

import java.math.BigDecimal;
import java.util.List;

/** Generated; the API reference describes its fields. */
public record HedgeWay(
        String kind,
        BigDecimal price,
        BigDecimal cashNow,
        BigDecimal cashAtWorst,
        BigDecimal low,
        BigDecimal high,
        String obstacle,
        boolean waits,
        List<WaitingOrder> orders) {}
