package org.calx.grid.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.Publishing;
import org.calx.grid.api.internal.Publishing.EndpointFilter;
import org.calx.grid.api.internal.Publishing.EndpointView;
import org.calx.grid.client.Rpc;
import org.calx.grid.state.Texts;

/** The commands that show the URLs of ports. */
public record PortCommands(Rpc rpc, Terminal terminal) {
    /**
     * Prints URLs with their tokens and links.
     *
     * @param which a job's number, or the name of a job, an instance or a service
     * @param rotate whether to replace its token first
     */
    public void urls(Optional<String> which, boolean rotate) {
        Optional<Long> jobId = which.filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
        List<EndpointView> endpoints = rpc.list(
                rotate ? "private/grid.rotate_endpoint_token" : "private/grid.get_endpoints",
                new EndpointFilter(jobId, which.filter(_ -> jobId.isEmpty())),
                EndpointView.class);
        if (endpoints.isEmpty() && which.isPresent()) {
            throw new UserError(
                    ExitCode.NOT_FOUND, "you have no running job, instance or service " + which.get() + " with ports");
        }
        terminal.result(
                Map.of("endpoints", endpoints),
                () -> endpoints.isEmpty()
                        ? "No URLs. A job file declares them with ports."
                        : endpoints.stream().map(PortCommands::describe).collect(Collectors.joining("\n")));
    }

    /** Changes who may use the URLs of a job, an instance or a service, and prints who then may. */
    public void setAccess(Publishing.SetEndpointAccess request) {
        Publishing.EndpointAccess access =
                rpc.call("private/grid.set_endpoint_access", request, Publishing.EndpointAccess.class);
        terminal.result(
                access,
                () -> "public ports  " + names(access.publicPorts()) + "\ncallers       " + names(access.callers())
                        + access.token()
                                .map(token -> "\nnew token     " + token + " (shown only now)")
                                .orElse(""));
    }

    private static String names(List<?> all) {
        return all.isEmpty() ? "none" : all.stream().map(Terminal::text).collect(Collectors.joining(", "));
    }

    static String describe(EndpointView endpoint) {
        return endpoint.kind() + " " + Texts.line(endpoint.name()) + ", port " + endpoint.portName()
                + (endpoint.isPublic().orElse(false) ? ", public" : "")
                + "\n  url      " + endpoint.url()
                + (endpoint.apiUrl().equals(endpoint.url()) ? "" : "\n  api url  " + endpoint.apiUrl())
                + "\n  token    " + endpoint.token()
                + endpoint.callers()
                        .map(callers -> "\n  callers  " + names(callers))
                        .orElse("")
                + endpoint.link().map(link -> "\n  browser  " + link).orElse("");
    }
}
