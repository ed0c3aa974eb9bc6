package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record HedgePlan(
        List<BilledMonth> usage, List<ModelHedge> hedges, List<PlannedOrder> orders, List<String> notes) {}
