package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.listing;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.RENT;

import java.util.List;
import java.util.Optional;
import org.calx.grid.api.internal.Publishing;
import org.calx.grid.api.internal.Publishing.EndpointFilter;
import org.calx.grid.api.internal.Publishing.EndpointView;
import org.calx.grid.api.internal.Publishing.OpenPort;
import org.calx.grid.api.internal.Publishing.RelayInfo;
import org.calx.grid.protocol.internal.RelayProtocol.GetAccess;
import org.calx.grid.protocol.internal.RelayProtocol.RelayAccess;
import org.calx.grid.providers.ServerPlan;
import org.calx.grid.serve.Endpoints;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;
import org.calx.service.method.NoParams;

/** The methods that give access to jobs' ports and to the relay. */
record EndpointMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final String URL = "https://llm-8000-5be0c1d2e3f4a697.apps.example";
    private static final EndpointFilter FILTER = new EndpointFilter(Optional.empty(), Optional.of("llm"));
    private static final RelayAccess ACCESS = new RelayAccess(HEX, 9_001);

    static final EndpointView ENDPOINT = new EndpointView(
            "service",
            "llm",
            Optional.of(5L),
            "8000",
            8_000,
            URL,
            URL,
            "calx-5be0…",
            Optional.of(URL + "/.calx/login/…"),
            Optional.empty(),
            Optional.empty());

    private void access() {
        methods.stored(
                command(
                                "set_endpoint_access",
                                RENT,
                                "Makes a URL public or private, and adds or revokes the token of one caller.",
                                new Publishing.SetEndpointAccess(
                                        FILTER,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of("shop"),
                                        Optional.empty()),
                                new Publishing.EndpointAccess(List.of(), List.of("shop"), Optional.of("calx-77d2…")))
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, request) -> service.endpoints.setAccess(caller.accountId(), request));
    }

    void declare() {
        access();
        Endpoints endpoints = service.endpoints;
        methods.stored(
                list("get_endpoints", RENT, "Lists the URLs of your jobs' ports, with their tokens.", FILTER, ENDPOINT)
                        .errors(WRONG_STATE),
                (caller, filter) -> endpoints.list(caller.accountId(), caller.keyId(), filter));
        methods.stored(
                listing(
                                command(
                                        "rotate_endpoint_token",
                                        RENT,
                                        "Replaces an endpoint's token, and ends its links, cookies and connections."),
                                FILTER,
                                ENDPOINT)
                        .errors(NOT_FOUND, WRONG_STATE, LIMIT_REACHED),
                (caller, filter) -> endpoints.rotate(caller.accountId(), caller.keyId(), filter));
        methods.stored(
                command(
                                "open_port",
                                RENT,
                                "Returns a ticket for connections through the relay to a port of a running job.",
                                new OpenPort(17, Optional.of(5L), 8_888),
                                ACCESS)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> endpoints.openPort(
                        service.leases.heldByAnyone(caller.accountId(), request.leaseId()), caller.keyId(), request));
        methods.inMemory(
                query("get_relay", PUBLIC, "Returns where the relay listens.", new NoParams(), new RelayInfo(9_001)),
                (_, _) -> new RelayInfo(endpoints.relay().port()));
        methods.inMemory(
                command(
                                "agent_open_relay",
                                PUBLIC,
                                "Returns a ticket for the agent's connections to the relay.",
                                new GetAccess(HEX),
                                ACCESS)
                        .errors(NOT_AUTHORISED, WRONG_STATE),
                (_, request) -> ServerPlan.find(service.grid, request.secret())
                        .map(own -> endpoints.admit(own.cluster(), own.server().agentId))
                        .orElseGet(() -> endpoints.admit(service.registry.authenticate(request.secret()))));
    }
}
