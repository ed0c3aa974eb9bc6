package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record HedgeReport(
        String month,
        boolean complete,
        List<CostLine> lines,
        List<Effectiveness> effectiveness,
        boolean pending,
        List<String> notes) {}
