package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.internal.challenge.Prover;
import org.calx.provider.telemetry.Metric;

/** Answers the venue's challenges, on a thread for each node. The agent's thread lends it devices, and takes them back for a tenant. */
final class ChallengeResponder implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ChallengeResponder.class.getName());
    private static final String METHOD = "public/grid.agent_";
    private static final Duration POLL = Duration.ofSeconds(2);

    /** The pause after a failure. Versions are read as often. */
    private static final Duration REST = Duration.ofMinutes(5);

    private final Link link;
    private final Map<String, Prover> provers;
    private final Map<String, Request> requests = new ConcurrentHashMap<>();
    private final Map<String, Long> lastSeeds = new ConcurrentHashMap<>();
    private final Map<String, Versions> versions = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile List<String> challengedNodes = List.of();

    private record Request(
            Challenging.OpenChallenge challenge, long maxWorkS, CompletableFuture<Prover.Outcome> outcome) {}

    private record Versions(Map<String, String> byProgram, long readNs) {}

    /** Takes each node's prover, by the node's name. */
    ChallengeResponder(Link link, Map<String, Prover> provers) {
        this.link = link;
        this.provers = provers;
    }

    /** Starts to poll, unless it has started. */
    void start() {
        if (threads.isEmpty()) {
            for (String node : provers.keySet()) {
                int turn = threads.size();
                threads.add(Environment.start(
                        Thread.ofPlatform().daemon().name("calx-challenges").unstarted(() -> poll(node, turn))));
            }
        }
    }

    /** Nodes take turns until they have a challenge, so a large cluster sends no more requests than one machine. */
    private void poll(String node, int turn) {
        while (!Thread.currentThread().isInterrupted()) {
            Duration pause = POLL;
            try {
                if (challengedNodes.contains(node)
                        || Math.floorMod(Environment.nanoTime() / POLL.toNanos(), provers.size()) == turn) {
                    respond(node, Challenging.MAX_WORK_S);
                }
            } catch (RuntimeException e) {
                LOG.log(
                        e instanceof RpcException ? Level.DEBUG : Level.WARNING,
                        "cannot answer challenges: " + e.getMessage());
                pause = e instanceof RpcException rpc && rpc.isTransient() ? POLL : REST;
            }
            Waits.parkNanos(pause.toNanos());
        }
    }

    /** Answers a node's open challenge, if it has a new one. Work that a tenant has interrupted gets no answer. */
    void respond(String node, long maxWorkS) {
        Challenging.PollChallenge poll = new Challenging.PollChallenge(
                link.secret(), node, versionsOf(node), provers.get(node).measuredTops());
        Challenging.OpenChallenge open =
                link.rpc().call(METHOD + "poll_challenge", poll, Challenging.OpenChallenge.class);
        challengedNodes = open.challengedNodes();
        Long seed = open.product().map(MatrixProduct::seed).orElse(null);
        if (seed == null || seed.equals(lastSeeds.put(node, seed))) {
            return;
        }
        Request request = new Request(open, maxWorkS, new CompletableFuture<>());
        requests.put(node, request);
        try {
            Prover.Outcome outcome = Waits.completeOnTimeout(
                            request.outcome, Prover.Outcome.DROPPED, REST.toSeconds(), TimeUnit.SECONDS)
                    .join();
            if (outcome.isReported()) {
                send(node, seed, outcome.root());
            }
        } finally {
            requests.remove(node);
            provers.get(node).stop();
        }
    }

    private void send(String node, long seed, Optional<String> root) {
        Challenging.CommitRows commit = new Challenging.CommitRows(link.secret(), node, seed, root);
        Challenging.DrawnRows drawn = link.rpc().call(METHOD + "commit_rows", commit, Challenging.DrawnRows.class);
        if (root.isPresent()) {
            List<Challenging.OpenedRow> rows = provers.get(node).open(drawn.rows());
            link.rpc()
                    .call(
                            METHOD + "open_rows",
                            new Challenging.OpenRows(link.secret(), node, seed, rows),
                            String.class);
        }
    }

    private Map<String, String> versionsOf(String node) {
        if (!versions.containsKey(node) || Environment.nanoTime() - versions.get(node).readNs > REST.toNanos()) {
            versions.put(node, new Versions(provers.get(node).versions(), Environment.nanoTime()));
        }
        return versions.get(node).byProgram;
    }

    boolean isBusy() {
        return !requests.isEmpty();
    }

    /** Lends devices to waiting challenges, and stops those whose devices are needed. The agent's thread calls it after each cycle. */
    void follow(Nodes nodes) {
        requests.forEach((node, request) -> {
            if (nodes.care().isBusy()
                    || nodes.hasLocalFault()
                    || !new Steps().attempt("work on a challenge", () -> advance(nodes, node, request))) {
                request.outcome.complete(Prover.Outcome.DROPPED);
            }
        });
    }

    private void advance(Nodes nodes, String node, Request request) {
        if (request.outcome.isDone()) {
            return;
        }
        Map<String, String> gpus = new TreeMap<>();
        Stream.ofNullable(nodes.readings().get(node))
                .flatMap(reading -> reading.gpus().stream())
                .forEach(gpu -> PciAddress.find(gpu.text(Metric.PCI_BUS_ID))
                        .ifPresent(address -> gpus.put(address, gpu.text(Metric.UUID))));
        provers.get(node).advance(request.challenge, gpus, request.maxWorkS).ifPresent(request.outcome::complete);
    }

    @Override
    public void close() {
        requests.values().forEach(request -> request.outcome.complete(Prover.Outcome.DROPPED));
        threads.forEach(Thread::interrupt);
    }
}
