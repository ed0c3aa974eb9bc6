package org.calx.lab.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.calx.cluster.IdleMode;
import org.calx.lab.LabException;
import org.calx.lab.demo.DemoGuests;
import org.calx.lab.local.ClusterFolder;
import org.calx.lab.local.ClusterPlan;
import org.calx.lab.local.LocalCluster;
import org.calx.lab.local.LocalProcess;
import org.calx.lab.local.Network;

/** The cluster that chaos is let loose on: three members, two gateways and the demo market. */
public final class ChaosCluster {
    private static final Duration READY_PATIENCE = Duration.ofMinutes(3);
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(1);
    private static final int MEMBERS = 3;
    private static final int GATEWAYS = 2;
    /** The traders' orders are the load; the market keeps prices. */
    private static final int COMMANDS_PER_SECOND = 40;

    private static final Duration DAY = Duration.ofHours(24);

    private ChaosCluster() {}

    /**
     * Makes the cluster in a new folder, does what is planned and ends it.
     *
     * @param progress told what is done
     */
    public static ChaosRun.Outcome run(
            Path folder, ChaosPlan plan, ChaosRun.TraderMaker maker, Consumer<String> progress) {
        return run(folder, plan, maker, progress, () -> {});
    }

    /**
     * Like {@link #run(Path, ChaosPlan, ChaosRun.TraderMaker, Consumer)}. SIGTERM and SIGINT also end the cluster and remove its network and disks.
     *
     * @param afterSignal runs after that cleanup, before this process ends
     */
    public static ChaosRun.Outcome run(
            Path folder, ChaosPlan plan, ChaosRun.TraderMaker maker, Consumer<String> progress, Runnable afterSignal) {
        Teardown teardown = new Teardown(afterSignal);
        try (teardown) {
            return run(folder, plan, maker, progress, teardown);
        } catch (RuntimeException e) {
            // Whatever fails after a signal fails because the cluster is gone.
            teardown.checkSignal();
            throw e;
        }
    }

    /**
     * Harms the three hosts of a venue that runs on this machine, and leaves them running. It opens two accounts with invented cash.
     *
     * @param folders of the hosts
     * @param urls of the gateways; empty for their own addresses
     * @param plan only its kills, length and seed count; each kill is followed by a pause and a partition
     * @param mainClass of the {@code calx} command
     * @param commands runs a command line of {@code calx} to its exit code
     * @throws LabException if the folders are not those of such a venue, or it does not serve its customers for five minutes
     */
    public static ChaosRun.Outcome runOnHosts(
            List<Path> folders,
            List<String> urls,
            ChaosPlan plan,
            String mainClass,
            ToIntFunction<String[]> commands,
            Consumer<String> progress) {
        return new HostChaos(folders, mainClass, commands, progress).run(plan, urls);
    }

    private static ChaosRun.Outcome run(
            Path folder, ChaosPlan plan, ChaosRun.TraderMaker maker, Consumer<String> progress, Teardown teardown) {
        Network network = plan.faults().stream().anyMatch(Fault::isPartition)
                ? teardown.acquire(() -> Namespaces.open(MEMBERS), Namespaces::close)
                : Network.LOOPBACK;
        ClusterFolder made = new ClusterFolder(folder);
        made.createOnce(
                new ClusterPlan(
                        MEMBERS,
                        GATEWAYS,
                        0,
                        true,
                        DAY,
                        plan.seed(),
                        HEARTBEAT_TIMEOUT,
                        IdleMode.SPARING,
                        COMMANDS_PER_SECOND),
                network);
        SmallDisks disks = plan.faults().contains(Fault.FULL_DISKS)
                ? teardown.acquire(() -> disks(made), SmallDisks::close)
                : null;
        try (LocalCluster cluster = teardown.acquire(() -> new LocalCluster(made, network), ChaosCluster::end)) {
            ChaosRun run =
                    new ChaosRun(cluster, made.demoSecrets(), DemoGuests.FIRST_ACCOUNT, plan, disks, maker, progress);
            cluster.start();
            if (!cluster.awaitReady(READY_PATIENCE)) {
                throw new LabException(
                        LabException.Kind.FAILED,
                        "the cluster is not ready; see " + cluster.folder().directory() + "/log");
            }
            return run.run();
        }
    }

    private static SmallDisks disks(ClusterFolder made) {
        return new SmallDisks(IntStream.range(0, MEMBERS).mapToObj(made::data).toList());
    }

    /** After a signal the run goes on in its own thread, and would restart what ends. */
    private static void end(LocalCluster cluster) {
        cluster.processes().forEach(LocalProcess::retire);
        cluster.stop();
        cluster.members().forEach(member -> ClusterFolder.removeDriver(member.data()));
    }
}
