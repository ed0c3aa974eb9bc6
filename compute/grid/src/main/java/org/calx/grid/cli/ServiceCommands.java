package org.calx.grid.cli;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.api.internal.Publishing.EndpointFilter;
import org.calx.grid.api.internal.Publishing.EndpointView;
import org.calx.grid.api.internal.Serving.ReplicaView;
import org.calx.grid.api.internal.Serving.ServiceBudget;
import org.calx.grid.api.internal.Serving.ServiceFile;
import org.calx.grid.api.internal.Serving.ServiceName;
import org.calx.grid.api.internal.Serving.ServicePlan;
import org.calx.grid.api.internal.Serving.ServiceState;
import org.calx.grid.api.internal.Serving.ServiceView;
import org.calx.grid.api.internal.Serving.StartService;
import org.calx.grid.api.internal.WholePrice.Purchase;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.NoParams;

/**
 * The commands that serve a model.
 *
 * @param pause waits between two polls
 */
public record ServiceCommands(Rpc rpc, DataLink data, Runnable pause, Terminal terminal) {
    private static final int PAUSES_PER_POLL = 5;

    /** What the command line adds to a job file, beside its variables. */
    public record Terms(
            Optional<String> name, Optional<BigDecimal> maxPrice, Optional<BigDecimal> budget, boolean replace) {}

    /** Starts or updates a service, prints its URL, and unless detached waits until it is ready. */
    public void serve(Path file, JobCommands.Options options, Terms terms) {
        Task task = JobCommands.task(file, options);
        ServiceFile given = new ServiceFile(
                task.file(),
                terms.name(),
                Optional.of(String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "")),
                task.env(),
                task.secrets(),
                terms.maxPrice(),
                terms.budget(),
                terms.replace());
        ServicePlan plan = plan(file, given);
        plan.replica().notes().forEach(note -> terminal.err().println(Terminal.text(note)));
        Optional<JobUpload> upload = JobUpload.of(file, plan.replica(), terminal);
        terminal.confirm(
                describe(plan) + LeavingNotes.of(client(), Purchase.of(plan)) + CommissionNote.of(rpc),
                plan.isUpdate() ? "Update it?" : "Serve it?");
        Optional<String> archive = upload.map(new JobCommands(rpc, data, pause, terminal)::upload);
        client().allow(plan.allowance());
        ServiceFile confirmed = new ServiceFile(
                given.file(),
                Optional.of(plan.name()),
                Optional.empty(),
                given.env(),
                given.secrets(),
                Optional.of(plan.maxPrice()),
                Optional.of(plan.budget()),
                given.replace());
        ServiceView service = client().call(
                        "start_service",
                        new StartService(UUID.randomUUID().toString(), confirmed, archive),
                        ServiceView.class);
        List<EndpointView> endpoints = rpc
                .list(
                        "private/grid.get_endpoints",
                        new EndpointFilter(Optional.empty(), Optional.of(plan.name())),
                        EndpointView.class)
                .stream()
                .filter(endpoint -> "service".equals(endpoint.kind()))
                .toList();
        terminal.result(
                Map.of("service", service, "endpoints", endpoints),
                () -> endpoints.stream().map(PortCommands::describe).collect(Collectors.joining("\n")));
        if (!options.detach()) {
            terminal.err().println("it goes on if you interrupt this, until calx model delete " + service.name());
            await(service);
        }
    }

    private BuyerClient client() {
        return new BuyerClient(rpc, pause);
    }

    private ServicePlan plan(Path file, ServiceFile given) {
        try {
            return client().call("plan_service", given, ServicePlan.class);
        } catch (RpcException e) {
            throw e.reasonFor("file")
                    .<RuntimeException>map(reason -> JobFile.wrong(file, reason, e))
                    .orElse(e);
        }
    }

    private static String describe(ServicePlan plan) {
        Demand demand = plan.replica().plan().demand().orElseThrow();
        return "Service " + plan.name() + ": " + plan.minReplicas()
                + (plan.maxReplicas() > plan.minReplicas() ? " to " + plan.maxReplicas() : "") + " x " + demand.gpus()
                + " "
                + Terminal.text(demand.model())
                + plan.replica()
                        .plan()
                        .quote()
                        .map(quote -> ", now for " + Terminal.text(quote.price()) + " and")
                        .orElse(", for")
                + " at most " + Terminal.text(plan.maxPrice()) + " each per hour.\n"
                + "It runs until you delete it, within a budget of " + Terminal.text(plan.budget()) + ".";
    }

    private void await(ServiceView started) {
        Set<String> said = new HashSet<>();
        for (ServiceView service = started;
                service.state() == ServiceState.STARTING || service.state() == ServiceState.HALTED;
                service = poll(service)) {
            if (service.state() == ServiceState.HALTED) {
                throw new UserError(
                        ExitCode.FAILED,
                        Terminal.text(service.message()) + "; calx model logs " + service.name() + " has the output");
            }
            service.message().map(Terminal::text).filter(said::add).ifPresent(terminal.err()::println);
            service.replicas().stream()
                    .filter(replica -> replica.version() == started.version())
                    .map(ServiceCommands::describe)
                    .filter(said::add)
                    .forEach(terminal.err()::println);
        }
        terminal.err().println("service " + started.name() + " takes requests");
    }

    /** The last view again while the venue is away. */
    private ServiceView poll(ServiceView last) {
        for (int count = 0; count < PAUSES_PER_POLL; count++) {
            pause.run();
        }
        try {
            return named(last.name());
        } catch (RpcException e) {
            if (e.isTransient() || e.isUnknownMethod()) {
                return last;
            }
            throw e;
        }
    }

    private static String describe(ReplicaView replica) {
        return "job " + replica.jobId() + ", version " + replica.version() + ": " + Terminal.text(replica.state())
                + replica.message()
                        .map(message -> "; " + Terminal.text(message))
                        .orElse("");
    }

    private static String describe(ServiceView service) {
        return "service " + service.name() + ", version " + service.version() + ": " + Terminal.text(service.state())
                + "; it has cost " + Terminal.text(service.cost()) + " of " + Terminal.text(service.budget())
                + service.replicas().stream()
                        .map(replica -> "\n  " + describe(replica))
                        .collect(Collectors.joining())
                + service.message()
                        .map(message -> "\n  " + Terminal.text(message))
                        .orElse("");
    }

    private List<ServiceView> all() {
        return rpc.list("private/grid.get_services", new NoParams(), ServiceView.class);
    }

    private ServiceView named(String name) {
        return all().stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "you have no service " + name));
    }

    private void print(List<ServiceView> services) {
        terminal.result(
                Map.of("services", services),
                () -> services.isEmpty()
                        ? "No services."
                        : services.stream().map(ServiceCommands::describe).collect(Collectors.joining("\n")));
    }

    /** Prints all services, or one. */
    public void list(Optional<String> name) {
        print(name.map(this::named).map(List::of).orElseGet(this::all));
    }

    /** Ends a service and its replicas. */
    public void delete(String name) {
        print(List.of(client().call("delete_service", new ServiceName(name), ServiceView.class)));
    }

    /** Changes the most that a service may cost, and allows the market to hold that. */
    public void setBudget(String name, BigDecimal budget) {
        ServiceView service = client().call("set_service_budget", new ServiceBudget(name, budget), ServiceView.class);
        client().allow(BigDecimal.ZERO);
        print(List.of(service));
    }

    /** Prints the output of the replica that ended last, and of each present one. With {@code follow}, it streams the newest. */
    public void logs(String name, boolean follow) {
        ServiceView service = named(name);
        List<Long> jobIds = Stream.concat(
                        service.lastJobId().stream(),
                        service.replicas().stream().map(ReplicaView::jobId))
                .toList();
        for (long jobId : jobIds) {
            terminal.err().println("== job " + jobId);
            new Buyer(rpc, pause, terminal).logs(jobId, follow && jobId == jobIds.getLast());
        }
    }
}
