package org.calx.sdk.api;

import java.util.List;
import java.util.Map;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Generated requests: Demo. */
public final class DemoApi {
    private DemoApi() {}

    /** Changes the speed of the demo's clock. Optional: day_ms, paused, skip_to_expiry. */
    public static Request<DemoClock> setDemoClock() {
        return Request.of("private/calx.set_demo_clock", DemoClock.class);
    }

    /** Returns the dashboard data of the demo's market maker. */
    public static Request<List<JsonNode>> getDemoMaker() {
        return Request.of("public/calx.get_demo_maker", new TypeReference<List<JsonNode>>() {});
    }

    /** Changes parameters of the demo's market maker, all or none. */
    public static Request<List<JsonNode>> setDemoMaker(Map<String, JsonNode> parameters) {
        return Request.of("private/calx.set_demo_maker", new TypeReference<List<JsonNode>>() {})
                .with("parameters", parameters);
    }
}
