package org.calx.grid.methods;

import static org.calx.grid.api.GridErrors.LIMIT_REACHED;
import static org.calx.grid.api.GridErrors.NOT_AUTHORISED;
import static org.calx.grid.api.GridErrors.NOT_FOUND;
import static org.calx.grid.api.GridErrors.OVER_BUDGET;
import static org.calx.grid.api.GridErrors.WRONG_STATE;
import static org.calx.grid.methods.Examples.ACCEPTED;
import static org.calx.grid.methods.Examples.END_S;
import static org.calx.grid.methods.Examples.HEX;
import static org.calx.grid.methods.Examples.NOW_S;
import static org.calx.service.ServiceMethods.command;
import static org.calx.service.ServiceMethods.list;
import static org.calx.service.ServiceMethods.query;
import static org.calx.service.method.Access.PROVIDER;
import static org.calx.service.method.Access.PUBLIC;
import static org.calx.service.method.Access.READ;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.market.InstanceRentals;
import org.calx.grid.money.Settlement;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Availability.AgentCancelMaintenance;
import org.calx.grid.protocol.internal.Availability.AgentCluster;
import org.calx.grid.protocol.internal.Availability.AgentMaintenance;
import org.calx.grid.protocol.internal.Availability.AgentOffer;
import org.calx.grid.protocol.internal.Availability.AnnounceMaintenance;
import org.calx.grid.protocol.internal.Availability.CancelMaintenance;
import org.calx.grid.protocol.internal.Availability.ClusterOffer;
import org.calx.grid.protocol.internal.Availability.Downtime;
import org.calx.grid.protocol.internal.Availability.Listing;
import org.calx.grid.protocol.internal.Availability.MaintenanceView;
import org.calx.grid.protocol.internal.Availability.NodeOffer;
import org.calx.grid.protocol.internal.Availability.OfferTerms;
import org.calx.grid.protocol.internal.Availability.SetOffer;
import org.calx.grid.protocol.internal.GpuHealth.CudaCheck;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.grid.protocol.internal.GpuHealth.GpuStatus;
import org.calx.grid.protocol.internal.GpuHealth.NodeGpus;
import org.calx.grid.protocol.internal.GpuHealth.ReportGpus;
import org.calx.grid.providers.Downtimes;
import org.calx.grid.providers.Listings;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.service.ServiceMethods;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;

/** The methods that list, unlist and maintain machines. Each exists for the provider's account and for its agent. */
final class AvailabilityMethods {
    private static final OfferTerms TERMS = new OfferTerms(Optional.empty(), true, Optional.of(END_S));
    private static final Downtime DOWNTIME = new Downtime(Optional.of("gpu-07"), NOW_S, END_S);
    private static final List<MaintenanceView> WINDOWS =
            List.of(new MaintenanceView(1, Optional.of("gpu-07"), NOW_S, END_S));
    private static final List<GpuStatus> GPUS = List.of(new GpuStatus("0000:9b:00", GpuState.READY, Optional.empty()));
    private static final ClusterOffer OFFER = new ClusterOffer(
            3,
            true,
            Optional.of(END_S),
            List.of(Syncing.IMAGE),
            WINDOWS,
            new BigDecimal("0.10"),
            BigDecimal.ONE,
            List.of(new NodeOffer(
                    "gpu-07",
                    NodeState.HEALTHY,
                    Optional.empty(),
                    true,
                    Optional.empty(),
                    8,
                    8,
                    20,
                    Optional.of(END_S + InstanceRentals.FETCH_S),
                    Optional.of(GPUS),
                    Optional.empty(),
                    Optional.empty())));

    private static final String GET = "Returns whether a cluster and its nodes are for rent, and if not, why.";
    private static final String SET =
            "Lists or unlists a cluster or node, or ends its offer at a date. Sold leases go on.";
    private static final String ANNOUNCE =
            "Announces maintenance. No lease is sold across it; buyers who have one are credited and may release it without a fee.";
    private static final String CANCEL = "Calls maintenance off, unless a lease that it concerned has ended since.";

    private final GridService service;
    private final ServiceMethods<Grid> methods;
    private final Listings listings;
    private final Downtimes downtimes;

    AvailabilityMethods(GridService service, ServiceMethods<Grid> methods) {
        this.service = service;
        this.methods = methods;
        listings = new Listings(
                service.grid.clock,
                service.grid.policy,
                service.grid.customers,
                service.grid.supply,
                service.grid.leases,
                service.grid.instances,
                service.grid.offerEnds);
        downtimes = new Downtimes(
                service.grid,
                service.grid.clock,
                service.grid.settings,
                service.grid.notifier,
                service.grid.leaseStates,
                service.grid.leases,
                service.grid.instances,
                new Settlement(service.grid, service.escrow, service.bills));
    }

    void declare() {
        methods.stored(
                list(
                        "get_listings",
                        PUBLIC,
                        "Lists how long machines are on offer, their announced maintenance, and how many GPUs are attested.",
                        new NoParams(),
                        new Listing("north-1", "DE", "H100", 72, 72, Optional.of(END_S), WINDOWS, Optional.empty())),
                (_, _) -> listings.all());
        forAccounts();
        forAgents();
    }

    private void forAccounts() {
        methods.stored(
                query("get_cluster_offer", READ, GET, new ClusterId(3), OFFER).errors(NOT_FOUND),
                (caller, request) -> listings.view(owned(caller, request.clusterId())));
        methods.stored(
                command("set_cluster_offer", PROVIDER, SET, new SetOffer(3, TERMS), OFFER)
                        .errors(NOT_FOUND),
                (caller, request) ->
                        change(owned(caller, request.clusterId()), cluster -> listings.set(cluster, request.terms())));
        methods.stored(
                command(
                                "announce_maintenance",
                                PROVIDER,
                                ANNOUNCE,
                                new AnnounceMaintenance(3, DOWNTIME, BigDecimal.TEN),
                                OFFER)
                        .errors(NOT_FOUND, WRONG_STATE, OVER_BUDGET, LIMIT_REACHED),
                (caller, request) -> change(
                        owned(caller, request.clusterId()),
                        cluster -> downtimes.announce(cluster, request.downtime(), request.maxCredit())));
        methods.stored(
                command("cancel_maintenance", PROVIDER, CANCEL, new CancelMaintenance(3, 1), OFFER)
                        .errors(NOT_FOUND, WRONG_STATE),
                (caller, request) -> change(
                        owned(caller, request.clusterId()),
                        cluster -> downtimes.cancel(cluster, request.maintenanceId())));
    }

    private void forAgents() {
        methods.stored(
                command(
                                "agent_report_gpus",
                                PUBLIC,
                                "States the condition of each GPU of registered nodes, and whether CUDA has started on them.",
                                new ReportGpus(HEX, List.of(new NodeGpus("gpu-07", CudaCheck.PASSED, GPUS))),
                                ACCEPTED)
                        .errors(NOT_AUTHORISED),
                (_, report) -> listings.setGpus(joined(report.secret()), report.nodes()));
        methods.stored(
                query("agent_get_offer", PUBLIC, GET, new AgentCluster(HEX), OFFER)
                        .errors(NOT_AUTHORISED),
                (_, request) -> listings.view(joined(request.secret())));
        methods.stored(
                command("agent_set_offer", PUBLIC, SET, new AgentOffer(HEX, TERMS), OFFER)
                        .errors(NOT_AUTHORISED, NOT_FOUND),
                (_, request) -> change(joined(request.secret()), cluster -> listings.set(cluster, request.terms())));
        methods.stored(
                command(
                                "agent_announce_maintenance",
                                PUBLIC,
                                "Announces maintenance in a time for which no buyer is due a credit.",
                                new AgentMaintenance(HEX, DOWNTIME),
                                OFFER)
                        .errors(NOT_AUTHORISED, NOT_FOUND, WRONG_STATE, OVER_BUDGET, LIMIT_REACHED),
                (_, request) -> change(
                        joined(request.secret()),
                        cluster -> downtimes.announce(cluster, request.downtime(), BigDecimal.ZERO)));
        methods.stored(
                command("agent_cancel_maintenance", PUBLIC, CANCEL, new AgentCancelMaintenance(HEX, 1), OFFER)
                        .errors(NOT_AUTHORISED, NOT_FOUND, WRONG_STATE),
                (_, request) -> change(
                        joined(request.secret()), cluster -> downtimes.cancel(cluster, request.maintenanceId())));
    }

    private ClusterOffer change(Cluster cluster, Consumer<Cluster> work) {
        work.accept(cluster);
        return listings.view(cluster);
    }

    private Cluster owned(Caller caller, long clusterId) {
        return new SellerMethods(service, methods).cluster(caller, clusterId);
    }

    private Cluster joined(String secret) {
        return service.registry.authenticate(secret);
    }
}
