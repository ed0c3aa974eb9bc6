package org.calx.sdk.api.grid;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: serving. */
public final class ServingApi {
    private ServingApi() {}

    /** Lists the URLs of your jobs' ports, with their tokens. Optional: job_id, name. */
    public static Request<List<EndpointView>> getEndpoints() {
        return Request.of("private/grid.get_endpoints", new TypeReference<List<EndpointView>>() {});
    }

    /** Replaces an endpoint's token, and ends its links, cookies and connections. Optional: job_id, name. */
    public static Request<List<EndpointView>> rotateEndpointToken() {
        return Request.of("private/grid.rotate_endpoint_token", new TypeReference<List<EndpointView>>() {});
    }

    /** Returns a ticket for connections through the relay to a port of a running job. Optional: job_id. */
    public static Request<RelayAccess> openPort(long leaseId, long port) {
        return Request.of("private/grid.open_port", RelayAccess.class).with("lease_id", leaseId).with("port", port);
    }

    /** Returns where the relay listens. */
    public static Request<RelayInfo> getRelay() {
        return Request.of("public/grid.get_relay", RelayInfo.class);
    }

    /** Returns a ticket for the agent's connections to the relay. */
    public static Request<RelayAccess> agentOpenRelay(String secret) {
        return Request.of("public/grid.agent_open_relay", RelayAccess.class).with("secret", secret);
    }
}
