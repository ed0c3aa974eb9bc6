package org.calx.lab.internal.compute;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.Selling.Fleet;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.api.internal.Batching;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.client.Tunnel;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Enrolment.SetPrice;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Syncing.Synced;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.protocol.internal.Saving;
import org.calx.grid.state.Digests;
import org.calx.service.method.NoParams;

/** A provider without machines, whose prices follow the index. It hosts simulated jobs and instances. Thread-safe. */
public final class SimulatedProvider implements AutoCloseable {
    static final String NO_SHELL = "this machine is simulated, so it has no shell";

    /** A price that changed with each of the demo's short days would void the quote that a visitor is reading. */
    private static final BigDecimal MAX_DRIFT = new BigDecimal("0.02");

    /** A simulated grade lasts 89 days, so it outlives a renewal that the venue has rejected. */
    private static final long GRADE_INTERVAL_S = Duration.ofDays(28).toSeconds();

    private static final List<String> FEATURES = List.of(
            Drawing.FEATURE,
            Syncing.IMAGE,
            Syncing.ENTRY_POINT,
            Syncing.NETWORK,
            Syncing.PORTS,
            Syncing.SSH,
            Syncing.DISKS,
            Saving.FEATURE,
            Syncing.VOLUMES,
            Batching.SHARED_VOLUMES);

    private final Site site;
    private final HttpRpc rpc;
    private final String secret;
    private final SimulatedDisks disks;
    private final SimulatedJobs jobs;
    private final SimulatedPorts ports;
    private final Map<String, Price> prices = new HashMap<>();
    private SimulatedCluster cluster;
    private long gradedS;

    /**
     * Creates a provider that joins at its first {@link #follow}.
     *
     * @param folder keeps its state across restarts
     */
    public SimulatedProvider(Site site, String url, String clientId, String clientSecret, Path folder) {
        this.site = site;
        rpc = new HttpRpc(url, clientId, clientSecret);
        secret = Digests.hex(clientSecret);
        disks = new SimulatedDisks(
                rpc, secret, folder.resolve("simulated-disks").resolve(site.name()));
        jobs = new SimulatedJobs(new AgentClient(rpc), secret);
        ports = new SimulatedPorts(url, rpc, secret, jobs::keepRunning);
    }

    /** Returns the connection of the provider's account. */
    public Rpc rpc() {
        return rpc;
    }

    String name() {
        return site.name();
    }

    /** Offers its machines at these index values. A price that a visitor has set stays until the index moves. */
    public synchronized void follow(Map<String, BigDecimal> indexByModel) {
        if (cluster == null) {
            cluster = join(indexByModel);
        } else if (cluster.lastSync().update().nowS() - gradedS >= GRADE_INTERVAL_S) {
            // Joining again renews the grades. The first cluster stays, because it knows what has been metered.
            join(indexByModel);
        }
        for (String model : site.models()) {
            Price price = site.price(model, indexByModel.get(model));
            if (!prices.containsKey(model) || hasMoved(prices.get(model).price(), price.price())) {
                new AgentClient(rpc).setPrice(new SetPrice(secret, price));
                prices.put(model, price);
            }
        }
    }

    private static boolean hasMoved(BigDecimal before, BigDecimal now) {
        return now.subtract(before).abs().compareTo(now.multiply(MAX_DRIFT)) > 0;
    }

    private SimulatedCluster join(Map<String, BigDecimal> indexByModel) {
        Fleet fleet = rpc.call("private/grid.get_fleet", new NoParams(), Fleet.class);
        String token = fleet.clusters().isEmpty()
                ? rpc.call("private/grid.create_join_token", new NoParams(), JoinToken.class)
                        .token()
                : "";
        SimulatedCluster joined = new SimulatedCluster(new AgentClient(rpc), secret, FEATURES);
        joined.join(token, site.name(), site.region());
        for (String model : site.models()) {
            Price price = site.price(model, indexByModel.get(model));
            joined.offer(site.nodes(model), site.grade(), site.standardUnits(model), price);
        }
        requireAllNodes();
        joined.heartbeat();
        gradedS = joined.lastSync().update().nowS();
        prices.clear();
        return joined;
    }

    /**
     * A service that lags reads the clock at its old pace, and so can report a time that has yet to come. The venue then rejects the
     * nodes whose grades carry that time, and the provider must join again.
     */
    private void requireAllNodes() {
        int nodes = site.models().stream().mapToInt(site::nodes).sum();
        Fleet fleet = rpc.call("private/grid.get_fleet", new NoParams(), Fleet.class);
        if (fleet.clusters().stream().noneMatch(own -> own.nodes() >= nodes)) {
            throw new RpcException("incomplete", "the venue has rejected nodes of " + site.name());
        }
    }

    /** Reports usage and health, and follows the venue's plan. It does nothing until the provider has joined. */
    public synchronized void tick() {
        if (cluster == null) {
            return;
        }
        cluster.meter();
        Synced synced = cluster.lastSync();
        jobs.describe(synced.details());
        long nowS = synced.update().nowS();
        if (!synced.unreported().isEmpty()) {
            List<Complete> ended = synced.unreported().stream()
                    .limit(Usage.MAX_ITEMS_PER_CALL)
                    .map(leaseId -> new Complete(leaseId, nowS))
                    .toList();
            cluster.report(List.of(), ended);
        }
        List<JobOrder> orders = cluster.plan().jobs();
        ports.follow(!orders.isEmpty());
        synced.sessions().forEach(session -> new Tunnel(rpc, session.ticket()).end(NO_SHELL));
        jobs.follow(orders, disks.follow(cluster, nowS));
        disks.save();
    }

    /** Changes a node's health, and reports it at once. */
    synchronized void report(String node, NodeState state) {
        if (cluster != null) {
            cluster.set(node, state);
            cluster.heartbeat();
        }
    }

    @Override
    public void close() {
        ports.close();
        rpc.close();
    }
}
