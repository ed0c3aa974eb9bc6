package org.calx.sdk.api.analytics;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: analytics. */
public final class AnalyticsApi {
    private AnalyticsApi() {}

    /** Lists measures of supply, demand and volatility; none until the index has inputs. */
    public static Request<List<BarometerReading>> getBarometer() {
        return Request.of("public/analytics.get_barometer", new TypeReference<List<BarometerReading>>() {});
    }

    /** Returns an index, its forward curve and its forecasts. Optional: product. */
    public static Request<Outlook> getOutlook() {
        return Request.of("public/analytics.get_outlook", Outlook.class);
    }

    /** Lists the indices with their latest fixings. */
    public static Request<List<IndexInfo>> getIndices() {
        return Request.of("public/analytics.get_indices", new TypeReference<List<IndexInfo>>() {});
    }

    /** Downloads an index's history. */
    public static Request<IndexFile> getIndexFile(String product) {
        return Request.of("public/analytics.get_index_file", IndexFile.class).with("product", product);
    }
}
