package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.SessionTypes.DemoClock;
import org.calx.gateway.contract.SessionTypes.DemoClockRequest;
import org.calx.gateway.contract.SessionTypes.DemoMakerRequest;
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
                    .returnsList(JsonNode.class));

    private DemoApi() {}
}
