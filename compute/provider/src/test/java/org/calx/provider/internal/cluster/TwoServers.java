package org.calx.provider.internal.cluster;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandleProxies;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.calx.api.client.SigningKey;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.grade.Measurement;
import org.calx.testkit.process.Poll;

/** Two real servers on a cable, each on threads in a network namespace of its own. The head shares that of the first. */
final class TwoServers implements ServerHardware {
    static final List<String> NODES = List.of("10.77.0.1", "10.77.0.2");

    private static final int CLONE_NEWNET = 0x40000000;

    private TwoServers() {}

    /** Starts the servers, runs a test as their head, and releases its leases. */
    static void run(Tools tools, Path folder, Machine machine, Consumer<Supplier<Engine>> test) throws Exception {
        Path key = folder.resolve("key");
        SigningKey.open(key);
        List<String> addresses = NODES.stream().map(node -> node + ":7400").toList();
        Supplier<Engine> head = () ->
                new ClusterEngine(tools, folder.resolve("head"), new ClusterSettings(addresses, key, "head", Set.of()));
        try (ExecutorService first = Executors.newSingleThreadExecutor();
                ExecutorService second = Executors.newSingleThreadExecutor()) {
            first.submit(TwoServers::enterNewNamespace).get();
            String peer = second.submit(TwoServers::enterNewNamespace).get();
            first.submit(() -> tools.run(
                            List.of("ip", "-batch", "-"), "link add eth0 type veth peer eth0 netns " + peer + "\n"))
                    .get();
            first.submit(() -> serve(tools, folder, machine, NODES.getFirst())).get();
            second.submit(() -> serve(tools, folder, machine, NODES.getLast())).get();
            try {
                first.submit(() -> test.accept(head)).get();
            } finally {
                first.submit(() -> releaseAll(head.get(), folder)).get();
            }
        }
    }

    private static void releaseAll(Engine engine, Path folder) {
        engine.held().forEach(engine::release);
        Poll.slowlyUntil(
                "the servers hold nothing",
                () -> engine.runs().isEmpty()
                        && NODES.stream().allMatch(node -> Placements.leasesIn(folder.resolve(node + "/leases"))
                                .isEmpty()));
    }

    /** Returns the thread's id, by which {@code ip} finds the namespace. */
    @SuppressWarnings("restricted")
    private static String enterNewNamespace() throws IOException {
        Linker linker = Linker.nativeLinker();
        IntUnaryOperator unshare = MethodHandleProxies.asInterfaceInstance(
                IntUnaryOperator.class,
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("unshare"),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT)));
        if (unshare.applyAsInt(CLONE_NEWNET) != 0) {
            throw new IOException("cannot create a network namespace");
        }
        return Files.readSymbolicLink(Path.of("/proc/thread-self"))
                .getFileName()
                .toString();
    }

    private static void serve(Tools tools, Path folder, Machine machine, String node) {
        tools.run(
                List.of("ip", "-batch", "-"),
                "link set lo up\nlink set eth0 up\naddress add " + node + "/24 dev eth0\n");
        Path own = Disk.folder(folder.resolve(node), "rwx------");
        ServerListener listener = new ServerListener(
                new LocalEngine(tools, own.resolve("leases"), machine, 1L << 30), new TwoServers(), null, own);
        CompletableFuture<Void> ready = new CompletableFuture<>();
        Wire.inBackground(() -> {
            try {
                listener.serve(
                        ClusterSettings.address(node + ":7400"), folder.resolve("key"), () -> ready.complete(null));
            } catch (IOException e) {
                ready.completeExceptionally(e);
            }
        });
        ready.join();
    }

    @Override
    public Telemetry telemetry() {
        return new Telemetry(List.of(), List.of(), null);
    }

    @Override
    public Optional<Measurement> measurement() {
        return Optional.empty();
    }

    @Override
    public void measure(long dueS) {}

    @Override
    public String processor() {
        return "amd64";
    }

    @Override
    public Set<String> provenFeatures() {
        return Set.of();
    }
}
