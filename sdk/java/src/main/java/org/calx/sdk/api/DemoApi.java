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

    /** Returns the live figures and scenes of the demo's tour. */
    public static Request<TourState> getDemoTour() {
        return Request.of("public/calx.get_demo_tour", TourState.class);
    }

    /** Starts a scene of the tour, unless it is running. */
    public static Request<TourState> startDemoScene(String scene) {
        return Request.of("private/calx.start_demo_scene", TourState.class).with("scene", scene);
    }

    /** Returns the keys of the demo's roles, those of its staff included. */
    public static Request<List<DemoRole>> getDemoRoles() {
        return Request.of("private/calx.get_demo_roles", new TypeReference<List<DemoRole>>() {});
    }

    /** Calls the HTTP API of the demo's broker as its operator. Optional: body. */
    public static Request<BrokerAnswer> callDemoBroker(String method, String path) {
        return Request.of("private/calx.call_demo_broker", BrokerAnswer.class)
                .with("method", method)
                .with("path", path);
    }
}
