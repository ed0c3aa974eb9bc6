package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.SessionTypes.DemoClock;
import org.calx.gateway.contract.SessionTypes.DemoClockRequest;
import org.calx.gateway.contract.SessionTypes.DemoMakerRequest;
import org.calx.gateway.internal.demo.DemoTour;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import tools.jackson.databind.JsonNode;

/** Declarations of the methods under "Demo". */
final class DemoApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.query(
                            "private/calx.set_demo_clock",
                            Access.TRADE,
                            "Changes the speed of the demo's clock. Only the demo has this method.")
                    .params(DemoClockRequest.class)
                    .returns(DemoClock.class),
            MethodSpec.query(
                            "public/calx.get_demo_maker",
                            Access.PUBLIC,
                            "Returns the dashboard data of the demo's market maker. Only the demo has this method.")
                    .returnsList(JsonNode.class),
            MethodSpec.query(
                            "private/calx.set_demo_maker",
                            Access.TRADE,
                            "Changes parameters of the demo's market maker, all or none. Only the demo has this method.")
                    .params(DemoMakerRequest.class)
                    .returnsList(JsonNode.class),
            MethodSpec.query(
                            "public/calx.get_demo_tour",
                            Access.PUBLIC,
                            "Returns the live figures and scenes of the demo's tour. Only the demo has this method.")
                    .returns(DemoTour.TourState.class),
            MethodSpec.query(
                            "private/calx.start_demo_scene",
                            Access.TRADE,
                            "Starts a scene of the tour, unless it is running. Only the demo has this method.")
                    .params(DemoTour.SceneRequest.class)
                    .returns(DemoTour.TourState.class),
            MethodSpec.query(
                            "private/calx.get_demo_roles",
                            Access.TRADE,
                            "Returns the keys of the demo's roles, those of its staff included. Only the demo has this method.")
                    .returnsList(DemoTour.DemoRole.class),
            MethodSpec.query(
                            "private/calx.call_demo_broker",
                            Access.TRADE,
                            "Calls the HTTP API of the demo's broker as its operator. Only the demo has this method.")
                    .params(DemoTour.BrokerCall.class)
                    .returns(DemoTour.BrokerAnswer.class));

    private DemoApi() {}
}
