package org.calx.sdk.api.analytics;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Outlook(
        String product,
        String currency,
        List<String> products,
        List<AnalyticsPrice> fixings,
        List<AnalyticsPrice> curve,
        List<String> factors,
        List<Horizon> horizons) {}
