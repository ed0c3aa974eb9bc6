package org.calx.sdk.api.analytics;

import org.calx.sdk.Request;

/** Generated requests: analytics. */
public final class AnalyticsApi {
    private AnalyticsApi() {}

    /** Returns an index, its forward curve and its forecasts. Optional: product. */
    public static Request<Outlook> getOutlook() {
        return Request.of("public/analytics.get_outlook", Outlook.class);
    }
}
