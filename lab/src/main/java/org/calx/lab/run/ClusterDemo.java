package org.calx.lab.run;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.api.client.EventFeed;
import org.calx.cluster.IdleMode;
import org.calx.cluster.NodeState;
import org.calx.lab.LabException;
import org.calx.lab.demo.DemoKeys;
import org.calx.lab.local.ClusterFolder;
import org.calx.lab.local.ClusterPlan;
import org.calx.lab.local.LocalCluster;
import org.calx.lab.local.LocalProcess;
import org.calx.lab.local.Network;
import org.calx.maker.page.TraderDesk;

/** A demo whose members and gateways are processes of their own; the market runs in this one. */
final class ClusterDemo implements DemoVenue {
    private static final int GATEWAYS = 2;
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration START_PATIENCE = Duration.ofMinutes(2);
    private static final Duration STATE_PATIENCE = Duration.ofSeconds(30);

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final LocalCluster cluster;
    private MarketOnCluster market;
    private Thread marketThread;

    private ClusterDemo(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts the processes, of a new cluster or of the one in the folder, and the market.
     *
     * @param nodes members, 3 or 5
     * @param notices told what people should know
     */
    static ClusterDemo start(DemoSettings settings, int nodes, Consumer<String> notices) {
        Duration day = Duration.ofNanos(settings.market().dayNs());
        ClusterFolder folder = new ClusterFolder(settings.folder());
        folder.createOnce(
                new ClusterPlan(
                        nodes,
                        GATEWAYS,
                        settings.port(),
                        false,
                        day,
                        settings.market().seed(),
                        HEARTBEAT_TIMEOUT,
                        IdleMode.SPARING),
                Network.LOOPBACK);
        folder.setFixPort(settings.fixPort());
        ClusterDemo demo = new ClusterDemo(new LocalCluster(folder));
        try {
            demo.startProcesses(nodes);
            demo.startMarket(settings, notices);
            return demo;
        } catch (RuntimeException e) {
            demo.close();
            throw e;
        }
    }

    private void startProcesses(int nodes) {
        if (cluster.members().size() != nodes) {
            throw new LabException(
                    LabException.Kind.CONFLICT,
                    "--dir: " + cluster.folder().directory() + " is a cluster of "
                            + cluster.members().size() + " nodes; pass --nodes "
                            + cluster.members().size() + " or another folder");
        }
        cluster.start();
        if (!LocalCluster.await(START_PATIENCE, () -> cluster.leader().isPresent())) {
            throw new LabException(
                    LabException.Kind.FAILED,
                    "the cluster has no leader after " + START_PATIENCE.toSeconds() + " s; see "
                            + cluster.folder().directory() + "/log");
        }
    }

    private void startMarket(DemoSettings settings, Consumer<String> notices) {
        cluster.folder().writeEmergency(cluster.network());
        market = MarketOnCluster.open(
                cluster.addresses(),
                cluster.network().clientHost(),
                IdleMode.SPARING,
                settings.prices().get(),
                settings.market(),
                DemoKeys.open(cluster.folder().operatorKeys()),
                notices);
        marketThread = new Thread(this::runMarket, "calx-market");
        marketThread.start();
    }

    private void runMarket() {
        try {
            market.run();
        } catch (RuntimeException | Error e) {
            failure.complete(e);
        }
    }

    @Override
    public boolean isReady() {
        return market.isReady()
                && cluster.gateways().stream()
                        .allMatch(gateway -> cluster.report(gateway).isReady());
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public String url() {
        return cluster.gateways().getFirst().url();
    }

    @Override
    public TraderDesk makerDesk() {
        return market.makerDesk();
    }

    @Override
    public EventFeed events() {
        return market.events();
    }

    @Override
    public void endTrading() {
        if (marketThread != null) {
            market.stop();
            AllInOne.join(marketThread);
            marketThread = null;
        }
        List<LocalProcess> gateways =
                cluster.gateways().stream().map(LocalCluster.Gateway::process).toList();
        LocalCluster.end(gateways);
    }

    /** The state of the member that has come furthest. */
    @Override
    public NodeState state() {
        NodeState[] furthest = new NodeState[1];
        LocalCluster.await(STATE_PATIENCE, () -> {
            cluster.members().forEach(member -> cluster.state(member)
                    .filter(state -> furthest[0] == null || state.lastEventSequence() > furthest[0].lastEventSequence())
                    .ifPresent(state -> furthest[0] = state));
            return furthest[0] != null;
        });
        if (furthest[0] == null) {
            throw new IllegalStateException("no node reported its state");
        }
        return furthest[0];
    }

    @Override
    public void close() {
        if (market != null) {
            endTrading();
            market.close();
        }
        cluster.stop();
        cluster.close();
    }
}
