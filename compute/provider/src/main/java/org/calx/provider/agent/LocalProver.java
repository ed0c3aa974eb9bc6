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
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.challenge.Prover;
import org.calx.provider.internal.challenge.SharedCores;
import org.calx.provider.internal.challenge.Solver;
import org.calx.provider.internal.vm.Hypervisor;

/** Computes challenges on this machine's devices while no tenant uses them. */
final class LocalProver implements Prover {
    private static final System.Logger LOG = System.getLogger(LocalProver.class.getName());
    private static final Duration SCAN_PAUSE = Duration.ofSeconds(10);
    private static final List<String> RUNTIMES = List.of("runc", "crun", "podman", "docker", "nvidia-ctk");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d[\\w.+~-]{0,40}");

    private final Tools tools;
    private final Path folder;
    private final Site site;
    private final LocalEngine engine;
    private final boolean hasGpus;
    private Work work;

    private static final class Work {
        MatrixProduct product;
        List<String> devices;
        CompletableFuture<Optional<String>> root;
        Optional<RowTree> answer;
        long scanDueNs = Environment.nanoTime();
        boolean hasSharedCores;
        volatile boolean isStopped;
    }

    LocalProver(Tools tools, Path folder, Site site, LocalEngine engine) {
        this.tools = tools;
        this.folder = folder;
        this.site = site;
        this.engine = engine;
        hasGpus = engine.nodes().getFirst().gpus() > 0;
    }

    @Override
    public Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>(Map.of("kernel", System.getProperty("os.version")));
        for (String program : RUNTIMES) {
            tools.find(program)
                    .map(_ -> tools.attempt(List.of(program, "--version"), "").text())
                    .flatMap(text -> VERSION.matcher(text).results().findFirst())
                    .ifPresent(found -> versions.put(program, found.group()));
        }
        return versions;
    }

    @Override
    public synchronized Optional<Outcome> advance(
            Challenging.OpenChallenge challenge, Map<String, String> gpus, long maxWorkS) {
        MatrixProduct product = challenge.product().orElseThrow();
        List<String> free = freeDevices(gpus, challenge.leaseId());
        if (work == null || !work.product.equals(product)) {
            stop();
            if (free.isEmpty()
                    || free.size() < product.devices() && !engine.held().isEmpty()) {
                return Optional.of(Outcome.DROPPED);
            }
            Optional<String> obstacle = hasGpus ? obstacle(product) : Optional.empty();
            if (obstacle.isPresent()) {
                LOG.log(Level.WARNING, "the GPUs stay unproved: " + obstacle.get());
                return Optional.of(Outcome.DROPPED);
            }
            work = start(product, free, maxWorkS);
        }
        if (!free.containsAll(work.devices)) {
            stop();
            return Optional.of(Outcome.DROPPED);
        }
        if (!hasGpus && !work.hasSharedCores && Environment.nanoTime() - work.scanDueNs >= 0) {
            work.scanDueNs = Environment.nanoTime() + SCAN_PAUSE.toNanos();
            work.hasSharedCores = SharedCores.existAmong(free);
        }
        return work.root.isDone() ? Optional.of(outcome(challenge.leaseId())) : Optional.empty();
    }

    private Optional<String> obstacle(MatrixProduct product) {
        if (new Hypervisor(tools, folder).isOn()) {
            return Optional.of(GpuSolver.NO_GUESTS);
        }
        if (engine.gpus().isEmpty()) {
            return Optional.of("only NVIDIA's answer challenges");
        }
        return measuredTops()
                .filter(tops -> !GpuSolver.canFinish(product, tops))
                .map(tops -> "at " + tops + " TOPS, PyTorch multiplies bytes too slowly for their grade");
    }

    @Override
    public Optional<Integer> measuredTops() {
        return Disk.load(Grader.topsFile(folder), Integer.class);
    }

    private Work start(MatrixProduct product, List<String> devices, long maxWorkS) {
        Work next = new Work();
        next.product = product;
        next.devices = devices;
        long endNs = Environment.nanoTime() + TimeUnit.SECONDS.toNanos(maxWorkS);
        BooleanSupplier isStopped = () -> next.isStopped || Environment.nanoTime() - endNs > 0;
        Optional<GpuSolver> onGpus = engine.gpus().map(gpus -> new GpuSolver(gpus.challengeEngine(devices), folder));
        next.root = CompletableFuture.supplyAsync(
                () -> {
                    next.answer = onGpus.isPresent()
                            ? onGpus.get().solve(product, isStopped).map(GpuSolver.Answer::rows)
                            : new Solver(product, isStopped).solve(devices);
                    return next.answer.map(RowTree::root);
                },
                task -> Environment.start(
                        Thread.ofPlatform().daemon().name("calx-prover").unstarted(task)));
        return next;
    }

    /**
     * Other work, a busy sibling thread or heat can slow an honest core by any factor. So idle cores fail only if they are offered twice.
     * A lease's challenge changes no grade, and its buyer is owed the speed.
     */
    private Outcome outcome(long leaseId) {
        Optional<String> root = work.root.join();
        if (root.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "the machine could not finish a challenge; stop other work on the devices that it offers");
        }
        return new Outcome(root, root.isPresent() || hasGpus || leaseId != 0 || work.hasSharedCores);
    }

    private List<String> freeDevices(Map<String, String> gpus, long leaseId) {
        boolean isInUse = engine.usedByLogins().contains(leaseId)
                || engine.runs().stream().anyMatch(run -> run.job().leaseId() == leaseId && !run.hasEnded());
        if (isInUse
                || engine.gpus()
                        .filter(control -> !control.clearing().isEmpty())
                        .isPresent()) {
            return List.of();
        }
        if (!hasGpus) {
            return site.coresOf(tools, folder, leaseId).stream()
                    .map(String::valueOf)
                    .toList();
        }
        return gpus.keySet().stream()
                .filter(address -> engine.holders(LocalEngine.NODE, address)
                        .filter(holders -> leaseId == 0 ? holders.isEmpty() : holders.contains(leaseId))
                        .isPresent())
                .toList();
    }

    @Override
    public synchronized List<Challenging.OpenedRow> open(List<Long> rows) {
        return rows.stream().map(work.answer.orElseThrow()::open).toList();
    }

    @Override
    public synchronized void stop() {
        if (work != null) {
            work.isStopped = true;
            work = null;
        }
    }
}
