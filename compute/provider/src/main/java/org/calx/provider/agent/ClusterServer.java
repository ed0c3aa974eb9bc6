package org.calx.provider.agent;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.cluster.ClusterSettings;
import org.calx.provider.internal.cluster.ServerHardware;
import org.calx.provider.internal.cluster.ServerListener;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;

/** This machine as one server of a cluster. */
final class ClusterServer implements ServerHardware {
    /** The features of a single machine that work through a head. */
    private static final Set<String> SERVED =
            Set.of(Syncing.FILES, Syncing.RANKS, Syncing.S3, Syncing.VOLUMES, Syncing.IMAGE, Benchmark.IMAGE_FEATURE);

    /** The features of guests. One boots when they are turned on, and in each trial job of the head. */
    private static final Set<String> OF_GUESTS = Set.of(Syncing.VM, Syncing.OWN_KERNEL, Hypervisor.EMULATED_FEATURE);

    private final Tools tools;
    private final Path folder;
    private final Site site;
    private final Engine engine;
    private final LocalProbe probe;
    private final Set<String> features = new HashSet<>(SERVED);
    private Telemetry last;

    ClusterServer(Tools tools, Path folder, int cores) {
        this.tools = tools;
        this.folder = folder;
        site = Site.local(cores);
        engine = site.engine(tools, folder);
        probe = new LocalProbe(tools, folder, cores > 0);
    }

    /** Checks the machine, and then serves until the process ends. A null {@code vm} keeps the last choice. */
    void serve(String address, Path keyFile, Hypervisor.Mode vm, boolean hasRoce, Runnable onReady) {
        InetSocketAddress socket = ClusterSettings.address(address);
        if (Disk.exists(Membership.file(folder)) || Disk.exists(ClusterSettings.file(folder))) {
            throw new UserError(
                    ExitCode.CONFLICT, folder + " has joined a venue itself; give the server another --dir");
        }
        List<String> missing = Stream.of("ip", "bridge", "perl")
                .filter(name -> tools.find(name).isEmpty())
                .toList();
        Provider.require(List.of(Check.require(
                "private networks",
                missing.isEmpty(),
                "it lacks " + missing,
                "ip, bridge and perl",
                "apt-get install iproute2 perl-base")));

        try (FileChannel _ = RunningAgent.lock(Disk.folder(folder, "rwx------"))) {
            if (vm != null) {
                new KernelChoice(tools, folder).set(site, vm);
            }
            boolean hasGuests = new Hypervisor(tools, folder).isOn();
            RdmaAdapters adapters = new RdmaAdapters(tools, folder);
            if ((hasRoce || !adapters.names().isEmpty()) && hasGuests) {
                throw new UserError(
                        ExitCode.USAGE,
                        (hasRoce ? "--roce" : "--rdma") + " needs --no-vm, because guests get no adapters");
            }
            adapters.allowRoce(hasRoce);
            Provider.require(engine.checks());
            new DiskQuota(tools, folder).save();
            if (engine.held().isEmpty()) {
                new Proofs(tools, site.trialEngine(tools, folder), folder).run(SERVED::contains);
            }
            features.addAll(OF_GUESTS);
            features.retainAll(engine.features());
            if (!adapters.devices().isEmpty() && VerbsLibraries.areIn(Path.of("/")) && !hasGuests) {
                features.add(Syncing.RDMA);
            }
            features.removeAll(Proofs.failures(folder).keySet());
            new ServerListener(engine, this, new LocalProver(tools, folder, site, (LocalEngine) engine), folder)
                    .serve(socket, keyFile, onReady);
        } catch (IOException e) {
            throw new ToolException("serve at " + address, e);
        }
    }

    @Override
    public Telemetry telemetry() {
        // The driver's tool would disturb a GPU's reset.
        if (last == null
                || GpuCare.controlOf(engine).stream()
                        .allMatch(gpus -> gpus.clearing().isEmpty())) {
            List<String> outputs = new ArrayList<>();
            Reading reading = probe.read(text -> {
                Report report = ToolOutput.parse(text);
                outputs.add(text);
                return report;
            });
            last = new Telemetry(outputs, reading.gaps(), reading.driverFault());
        }
        return last;
    }

    @Override
    public Optional<Measurement> measurement() {
        return probe.measurement(LocalEngine.NODE);
    }

    @Override
    public void measure(long dueS) {
        new Grader(tools, folder, site).renew(dueS);
    }

    @Override
    public String processor() {
        return probe.processor(LocalEngine.NODE).orElseThrow();
    }

    @Override
    public Set<String> provenFeatures() {
        return features;
    }
}
