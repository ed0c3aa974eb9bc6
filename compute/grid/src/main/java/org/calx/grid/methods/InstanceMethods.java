package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.NO_CAPACITY;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.END_S;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.PRICE;
import static org.calx.grid.methods.Examples.REQUEST;
import static org.calx.grid.methods.Examples.TOTAL;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PROVIDER;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;
import static org.calx.service.method.Access.RENT;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.grid.api.Instancing.InstanceAutostop;
import org.calx.grid.api.Instancing.InstanceName;
import org.calx.grid.api.Instancing.InstanceQuote;
import org.calx.grid.api.Instancing.InstanceSpec;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.Instancing.InstanceView;
import org.calx.grid.api.Instancing.StartInstance;
import org.calx.grid.api.Instancing.StopInstance;
import org.calx.grid.api.Instancing.StoragePrice;
import org.calx.grid.api.Instancing.Template;
import org.calx.grid.api.internal.Disks;
import org.calx.grid.api.internal.Needing;
import org.calx.grid.api.internal.Quoted;
import org.calx.grid.api.internal.autostop.Idling;
import org.calx.grid.instance.InstanceViews;
import org.calx.grid.instance.Instances;
import org.calx.grid.instance.Templates;
import org.calx.grid.protocol.Storing;
import org.calx.grid.providers.ServerPlan;
import org.calx.grid.serve.Startups;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Settings;
import org.calx.model.Currency;
import org.calx.service.ServiceMethods;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.RateClass;

/** The methods of instances, for buyers, providers and agents. */
public record InstanceMethods(GridService service, ServiceMethods<Grid> methods) {
    private static final String IMAGE = "docker.io/pytorch/pytorch";
    private static final BigDecimal DISK_PER_DAY = new BigDecimal("0.06576");
    private static final BigDecimal BUDGET = new BigDecimal("420.00");
    private static final InstanceName NAME = new InstanceName("box");
    private static final InstanceSpec SPEC = new InstanceSpec(
            "box",
            Optional.empty(),
            Optional.of(IMAGE),
            Optional.of("H100"),
            Optional.of(1),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false);
    private static final Needing.InstanceView VIEW = new Needing.InstanceView(
            new InstanceView(
                    "box",
                    InstanceState.RUNNING,
                    Optional.empty(),
                    IMAGE,
                    "H100",
                    1,
                    false,
                    "north-1",
                    "DE",
                    false,
                    Optional.of(17L),
                    Optional.of(5L),
                    List.of(8888),
                    PRICE,
                    BUDGET,
                    0,
                    16,
                    20,
                    DISK_PER_DAY,
                    7,
                    END_S,
                    TOTAL),
            Optional.empty(),
            Optional.of(false));

    /** Reads the templates and the default price of disks. */
    public static void configure(Grid grid, ConfigFile config) {
        grid.fullTemplates = Templates.withNeeds(config);
        grid.templates =
                grid.fullTemplates.stream().map(Needing.Template::template).toList();
        grid.storagePriceMicros = storagePriceMicros(config, grid.settings);
    }

    /** @throws UserError unless the configured price is a plain amount */
    public static long storagePriceMicros(ConfigFile config, Settings settings) {
        String price = config.text("storage-price", settings.currency() == Currency.CNY ? "0.70" : "0.10");
        if (!price.matches("\\d{1,3}(\\.\\d{1,6})?")) {
            throw new UserError(
                    ExitCode.USAGE, "storage-price must be an amount for a GB and a month, such as 0.10, not " + price);
        }
        return Amounts.micros("storage-price", new BigDecimal(price));
    }

    public void declare() {
        templates();
        starting();
        managing();
        providing();
        new DiskMethods(service, methods).declare();
    }

    private Needing.InstanceView view(Instance instance) {
        Startups startups = service.endpoints.startups();
        return new Needing.InstanceView(
                new InstanceViews(service.grid)
                        .view(instance, startups.note(instance).or(() -> service.idleLeases.note(instance))),
                startups.of(instance),
                Optional.of(instance.waitsForWork));
    }

    private void templates() {
        methods.inMemory(
                list(
                        "get_templates",
                        PUBLIC,
                        "Lists the templates for instances.",
                        new NoParams(),
                        new Needing.Template(
                                new Template(
                                        "pytorch",
                                        "PyTorch",
                                        "PyTorch with CUDA.",
                                        Optional.empty(),
                                        IMAGE,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        20),
                                Optional.empty(),
                                Optional.empty())),
                (_, _) -> service.grid.fullTemplates);
        GpuModel.declare(methods);
    }

    private void starting() {
        methods.stored(
                query(
                                "get_instance_quote",
                                READ,
                                "Returns what starting an instance costs, and what limits it.",
                                new Disks.InstanceSpec(SPEC),
                                exampleQuote())
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, LIMIT_REACHED),
                (caller, spec) -> service.pricesFor(caller.accountId())
                        .addTo(service.instances.quoteTerms(caller.accountId(), spec)));
        methods.stored(
                command(
                                "start_instance",
                                RENT,
                                "Creates an instance, or starts it again with its disk. It needs the quote's allowance.",
                                new Disks.InstanceSpec(SPEC)
                                        .toStart(new StartInstance(
                                                REQUEST, SPEC, Optional.of(PRICE), Optional.empty(), false)),
                                VIEW)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> view(service.instances.start(caller.accountId(), request)));
    }

    private void managing() {
        Instances instances = service.instances;
        methods.stored(
                list("get_instances", READ, "Lists the account's instances.", new NoParams(), VIEW),
                (caller, _) -> instances.of(caller.accountId()).stream()
                        .map(this::view)
                        .toList());
        onInstance(
                query("get_instance", READ, "Returns an instance.", NAME, VIEW).errors(NOT_FOUND),
                InstanceName::name,
                (_, _) -> {});
        onInstance(
                command(
                                "stop_instance",
                                RENT,
                                "Ends the bill for an instance's machines, and keeps its disk. Only hours added by `extend` cost a fee.",
                                new StopInstance("box", Optional.empty()),
                                VIEW)
                        .errors(NOT_FOUND, WRONG_STATE, NO_CAPACITY, OVER_BUDGET),
                StopInstance::name,
                (instance, request) -> instances.stop(instance, request.keepDays()));
        onInstance(
                command(
                                "set_instance_autostop",
                                RENT,
                                "Stops an instance once it has been idle for some time. Its disk is kept.",
                                new Idling.InstanceAutostop(new InstanceAutostop("box", 30), Optional.empty()),
                                VIEW)
                        .errors(NOT_FOUND, OVER_BUDGET),
                request -> request.limit().name(),
                (instance, request) -> {
                    instances.setAutostop(instance, request.limit().idleMinutes());
                    instance.waitsForWork = request.waitForWork().orElse(instance.waitsForWork);
                });
        onInstance(
                command("delete_instance", RENT, "Stops an instance and deletes its disk.", NAME, VIEW)
                        .errors(NOT_FOUND, OVER_BUDGET),
                InstanceName::name,
                (instance, _) -> instances.delete(service.grid.ownership.requireDeletion(instance)));
    }

    private <P extends Record> void onInstance(
            MethodSpec<P, Needing.InstanceView> spec, Function<P, String> name, BiConsumer<Instance, P> action) {
        methods.stored(spec, (caller, params) -> {
            Instance instance = service.instances.named(caller.accountId(), name.apply(params));
            if (spec.rate() != RateClass.QUERY) {
                service.grid.ownership.requireControl(instance);
            }
            action.accept(instance, params);
            return view(instance);
        });
    }

    private void providing() {
        Grid grid = service.grid;
        StoragePrice price = new StoragePrice(3, new BigDecimal("0.10"));
        methods.stored(
                command(
                                "set_storage_price",
                                PROVIDER,
                                "Sets a cluster's price for the disks of new instances.",
                                price,
                                price)
                        .errors(NOT_FOUND),
                (caller, request) -> {
                    long micros = Amounts.micros("price", request.price());
                    grid.clusters.owned(caller.accountId(), request.clusterId()).storagePriceMicros = micros;
                    return request;
                });
        methods.inMemory(
                command(
                                "agent_report_idle",
                                PUBLIC,
                                "Reports the leases whose cores and GPUs are idle, for autostop.",
                                new Idling.ReportIdle(HEX, List.of(17L)),
                                "ok")
                        .errors(NOT_AUTHORISED),
                (_, report) -> {
                    service.idleLeases.onReport(
                            service.registry.authenticate(report.secret()),
                            ServerPlan.find(service.grid, report.secret()).map(ServerPlan::server),
                            Set.copyOf(report.leaseIds()));
                    return "ok";
                });
        long disk = 71_253_823;
        methods.inMemory(
                command(
                                "agent_sync_disks",
                                PUBLIC,
                                "Reports the instances' disks that the cluster has, and returns which to keep and delete.",
                                new Storing.SyncDisks(HEX, List.of(disk)),
                                new Storing.DiskPlan(
                                        List.of(new Storing.KeptDisk(
                                                disk, 16, "gpu-07", 20, END_S, Optional.of(5L), true, true)),
                                        List.of()))
                        .errors(NOT_AUTHORISED),
                (_, request) -> syncDisks(request));
    }

    private Storing.DiskPlan syncDisks(Storing.SyncDisks request) {
        Cluster cluster = service.registry.authenticate(request.secret());
        return ServerPlan.find(service.grid, request.secret())
                .map(own -> own.of(service.instanceWatch.sync(cluster, own.allDisks(request.present()))))
                .orElseGet(() -> service.instanceWatch.sync(cluster, request.present()));
    }

    private static Quoted.InstanceQuote exampleQuote() {
        return new Quoted.InstanceQuote(
                new InstanceQuote(
                        "north-1",
                        "DE",
                        false,
                        true,
                        IMAGE,
                        "H100",
                        1,
                        PRICE,
                        PRICE,
                        BUDGET,
                        new BigDecimal("168.0"),
                        20,
                        DISK_PER_DAY,
                        7,
                        Optional.empty(),
                        Optional.empty(),
                        new BigDecimal("3.02882"),
                        new BigDecimal("420.98914"),
                        Optional.empty()),
                Quoted.EXAMPLE_PERCENT,
                Optional.empty(),
                Optional.of(Quoted.NOTICE_DAYS),
                Optional.empty());
    }
}
