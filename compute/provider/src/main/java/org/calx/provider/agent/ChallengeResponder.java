package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.internal.challenge.SharedCores;
import org.calx.provider.internal.challenge.Solver;
import org.calx.provider.telemetry.Metric;

/** Answers the venue's challenges on its own thread. The agent's thread lends it devices, and takes them back for a tenant. */
final class ChallengeResponder implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ChallengeResponder.class.getName());
    private static final String METHOD = "public/grid.agent_";
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration SCAN_PAUSE = Duration.ofSeconds(10);

    /** The pause after the agent's start, while its trials run, and after a rejection. Versions are read as often. */
    private static final Duration REST = Duration.ofMinutes(5);

    private static final List<String> RUNTIMES = List.of("runc", "crun", "podman", "docker", "nvidia-ctk");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d[\\w.+~-]{0,40}");

    private final Link link;
    private final Tools tools;
    private final Path folder;
    private final Site site;
    private final LocalEngine engine;
    private final boolean hasGpus;
    private final Map<String, String> versions = new TreeMap<>();
    private long versionsDueNs = Environment.nanoTime();
    private long scanDueNs = Environment.nanoTime();
    private long lastSeed;
    private Thread thread;
    private volatile Request request;
    private volatile boolean isCancelled;
    private volatile boolean hasSharedCores;

    private record Request(long leaseId, int units, CompletableFuture<List<String>> devices) {}

    ChallengeResponder(Link link, Tools tools, Path folder, Site site, LocalEngine engine) {
        this.site = site;
        this.link = link;
        this.tools = tools;
        this.folder = folder;
        this.engine = engine;
        hasGpus = engine.nodes().getFirst().gpus() > 0;
    }

    void start() {
        thread = Environment.start(
                Thread.ofPlatform().daemon().name("calx-challenges").unstarted(() -> {
                    Waits.parkNanos(REST.toNanos());
                    while (!Thread.currentThread().isInterrupted()) {
                        try {
                            respond();
                            Waits.parkNanos(POLL.toNanos());
                        } catch (RuntimeException e) {
                            LOG.log(
                                    e instanceof RpcException ? Level.DEBUG : Level.WARNING,
                                    "cannot answer challenges: " + e.getMessage());
                            Waits.parkNanos(
                                    (e instanceof RpcException rpc && rpc.isTransient() ? POLL : REST).toNanos());
                        }
                    }
                }));
    }

    /** Answers the open challenge, if there is a new one. Work that a tenant has interrupted gets no answer. */
    void respond() {
        respond(Duration.ofSeconds(Challenging.MAX_WORK_S));
    }

    void respond(Duration maxWork) {
        readVersions();
        Challenging.OpenChallenge open = link.rpc()
                .call(
                        METHOD + "poll_challenge",
                        new Challenging.PollChallenge(link.secret(), LocalEngine.NODE, versions),
                        Challenging.OpenChallenge.class);
        MatrixProduct product = open.product().orElse(null);
        if (product == null || product.seed() == lastSeed) {
            return;
        }
        lastSeed = product.seed();
        isCancelled = false;
        hasSharedCores = false;
        request = new Request(open.leaseId(), product.devices(), new CompletableFuture<>());
        try {
            List<String> devices = Waits.completeOnTimeout(
                            request.devices, List.of(), Challenging.WORK_S, TimeUnit.SECONDS)
                    .join();
            if (!devices.isEmpty()) {
                long endNs = Environment.nanoTime() + maxWork.toNanos();
                Optional<RowTree> answer = new Solver(
                                tools, folder, product, () -> isCancelled || Environment.nanoTime() - endNs > 0)
                        .solve(devices, hasGpus);
                if (isCancelled) {
                    return;
                }
                if (answer.isPresent() || isTimeoutAFailure(open.leaseId())) {
                    send(answer);
                } else {
                    LOG.log(
                            Level.WARNING,
                            "the cores were too busy or too slow for a challenge, so they are not proved");
                }
            }
        } finally {
            request = null;
        }
    }

    /**
     * Other work, a busy sibling thread or heat can slow an honest core by any factor. So idle cores fail only if they are offered twice.
     * A lease's challenge changes no grade, and its buyer is owed the speed.
     */
    private boolean isTimeoutAFailure(long leaseId) {
        return hasGpus || leaseId != 0 || hasSharedCores;
    }

    private void send(Optional<RowTree> answer) {
        Challenging.CommitRows commit =
                new Challenging.CommitRows(link.secret(), LocalEngine.NODE, lastSeed, answer.map(RowTree::root));
        List<Long> drawn = link.rpc()
                .call(METHOD + "commit_rows", commit, Challenging.DrawnRows.class)
                .rows();
        if (answer.isEmpty()) {
            LOG.log(Level.WARNING, "the machine has failed a challenge; stop other work on the devices that it offers");
            return;
        }
        List<Challenging.OpenedRow> rows =
                drawn.stream().map(answer.get()::open).toList();
        link.rpc()
                .call(
                        METHOD + "open_rows",
                        new Challenging.OpenRows(link.secret(), LocalEngine.NODE, lastSeed, rows),
                        String.class);
    }

    private void readVersions() {
        if (Environment.nanoTime() - versionsDueNs < 0) {
            return;
        }
        versionsDueNs = Environment.nanoTime() + REST.toNanos();
        versions.clear();
        versions.put("kernel", System.getProperty("os.version"));
        for (String program : RUNTIMES) {
            tools.find(program)
                    .map(_ -> tools.attempt(List.of(program, "--version"), "").text())
                    .flatMap(text -> VERSION.matcher(text).results().findFirst())
                    .ifPresent(found -> versions.put(program, found.group()));
        }
    }

    boolean isBusy() {
        return request != null;
    }

    /** Lends devices to a waiting challenge, or stops one whose devices are needed. The agent's thread calls it after each cycle. */
    void follow(Nodes nodes) {
        Request present = request;
        if (present != null && !new Steps().attempt("lend devices to a challenge", () -> lend(present, nodes))) {
            isCancelled = true;
        }
    }

    private void lend(Request present, Nodes nodes) {
        List<String> free = freeDevices(nodes, present.leaseId);
        if (!hasGpus && !hasSharedCores && Environment.nanoTime() - scanDueNs >= 0) {
            scanDueNs = Environment.nanoTime() + SCAN_PAUSE.toNanos();
            hasSharedCores = SharedCores.existAmong(free);
        }
        boolean areRented = free.size() < present.units && !engine.held().isEmpty();
        present.devices.complete(areRented ? List.of() : free);
        if (!free.containsAll(present.devices.join())) {
            isCancelled = true;
        }
    }

    private List<String> freeDevices(Nodes nodes, long leaseId) {
        boolean isInUse = engine.usedByLogins().contains(leaseId)
                || engine.runs().stream().anyMatch(run -> run.job().leaseId() == leaseId && !run.hasEnded());
        if (isInUse || nodes.care().isBusy() || nodes.hasLocalFault()) {
            return List.of();
        }
        if (!hasGpus) {
            return site.coresOf(tools, folder, leaseId).stream()
                    .map(String::valueOf)
                    .toList();
        }
        return nodes.readings().values().stream()
                .flatMap(reading -> reading.gpus().stream())
                .filter(gpu -> PciAddress.find(gpu.text(Metric.PCI_BUS_ID))
                        .flatMap(address -> engine.holders(LocalEngine.NODE, address))
                        .filter(holders -> leaseId == 0 ? holders.isEmpty() : holders.contains(leaseId))
                        .isPresent())
                .map(gpu -> gpu.text(Metric.UUID))
                .toList();
    }

    @Override
    public void close() {
        isCancelled = true;
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
    }
}
