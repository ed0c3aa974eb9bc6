package org.calx.sdk.api.grid;

import java.math.BigDecimal;
import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: serving. */
public final class ServingApi {
    private ServingApi() {}

    /** Makes a URL public or private, and adds or revokes the token of one caller. Optional: job_id, name, is_public, port, add_caller, revoke_caller. */
    public static Request<EndpointAccess> setEndpointAccess() {
        return Request.of("private/grid.set_endpoint_access", EndpointAccess.class);
    }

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
        return Request.of("private/grid.open_port", RelayAccess.class)
                .with("lease_id", leaseId)
                .with("port", port);
    }

    /** Returns where the relay listens. */
    public static Request<RelayInfo> getRelay() {
        return Request.of("public/grid.get_relay", RelayInfo.class);
    }

    /** Returns a ticket for the agent's connections to the relay. */
    public static Request<RelayAccess> agentOpenRelay(String secret) {
        return Request.of("public/grid.agent_open_relay", RelayAccess.class).with("secret", secret);
    }

    /** Checks a job file with a service section, and returns what to upload and what it may cost. Optional: name, default_name, env, secrets, max_price, budget, replace. */
    public static Request<ServicePlan> planService(String file) {
        return Request.of("private/grid.plan_service", ServicePlan.class).with("file", file);
    }

    /** Starts replicas of a job file behind one URL, or updates the service of its name. Optional: name, default_name, env, secrets, max_price, budget, replace, archive. */
    public static Request<ServiceView> startService(String requestId, String file) {
        return Request.of("private/grid.start_service", ServiceView.class)
                .with("request_id", requestId)
                .with("file", file);
    }

    /** Lists the account's services with their replicas. */
    public static Request<List<ServiceView>> getServices() {
        return Request.of("private/grid.get_services", new TypeReference<List<ServiceView>>() {});
    }

    /** Changes the most that a service may cost in all. */
    public static Request<ServiceView> setServiceBudget(String name, BigDecimal budget) {
        return Request.of("private/grid.set_service_budget", ServiceView.class)
                .with("name", name)
                .with("budget", budget);
    }

    /** Ends a service and its replicas. */
    public static Request<ServiceView> deleteService(String name) {
        return Request.of("private/grid.delete_service", ServiceView.class).with("name", name);
    }
}
