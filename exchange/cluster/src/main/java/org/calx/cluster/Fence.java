package org.calx.cluster;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusterCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.status.CountersReader;
import org.calx.api.internal.file.DurableFiles;
import org.calx.api.internal.file.Unchecked;

/**
 * A file in a node's folder that keeps the node from taking commands because another site is taking over. It outlasts restarts.
 *
 * @param forkEvent the last event that the other site has; 0 while that is not known
 * @param forkDigest the state digest at that event, in hexadecimal; "-" while it is not known
 */
public record Fence(Stage stage, long forkEvent, String forkDigest) {
    private static final String FILE = "fence";
    private static final long CHECK_MS = 100;

    /** What the node does. */
    public enum Stage {
        /** As leader it suspends the cluster, which is an entry of the log. It keeps serving the log. */
        SUSPEND,
        /** It stops. */
        STOP,
        /** As leader it resumes the cluster. */
        LIFTED
    }

    /** A fence without a fork. */
    public static Fence of(Stage stage) {
        return new Fence(stage, 0, "-");
    }

    /** The fence that keeps the node in a folder from starting, if there is one. */
    public static Optional<Fence> in(Path nodeFolder) {
        return read(nodeFolder).filter(fence -> fence.stage != Stage.LIFTED);
    }

    private static Optional<Fence> read(Path nodeFolder) {
        try {
            String[] fields = Files.readString(nodeFolder.resolve(FILE)).strip().split(" ");
            return Optional.of(new Fence(Stage.valueOf(fields[0]), Long.parseLong(fields[1]), fields[2]));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException _) {
            // A fence that cannot be read still holds.
            return Optional.of(of(Stage.STOP));
        }
    }

    /** Puts it in force, durably. */
    public void write(Path nodeFolder) {
        Unchecked.run(() -> DurableFiles.write(
                nodeFolder.resolve(FILE), stage + " " + forkEvent + " " + forkDigest + "\n", DurableFiles.PRIVATE));
    }

    /** Makes a running node obey the fence in its folder, until the result is closed. @param stop ends the node */
    public static ScheduledExecutorService watch(ClusterNode node, Path nodeFolder, Runnable stop) {
        return watch(node, nodeFolder, stop, () -> true);
    }

    /** The same. @param hasOtherSite until it is true, the folder is checked only once a second */
    public static ScheduledExecutorService watch(
            ClusterNode node, Path nodeFolder, Runnable stop, BooleanSupplier hasOtherSite) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("calx-fence").daemon().factory());
        Runnable check = () -> {
            if (Files.exists(nodeFolder.resolve(FILE))) {
                read(nodeFolder).ifPresent(fence -> fence.apply(node, stop));
            }
        };
        AtomicBoolean isFrequent = new AtomicBoolean();
        Runnable slowCheck = () -> {
            check.run();
            if (hasOtherSite.getAsBoolean() && !isFrequent.getAndSet(true)) {
                timer.scheduleWithFixedDelay(check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
            }
        };
        timer.scheduleWithFixedDelay(slowCheck, 0, 1, TimeUnit.SECONDS);
        return timer;
    }

    private void apply(ClusterNode node, Runnable stop) {
        if (stage == Stage.STOP) {
            stop.run();
        } else if (node.isLeader()) {
            node.readCounters(this::toggle);
        }
    }

    private void toggle(CountersReader counters) {
        int stateId = ClusterCounters.find(counters, ConsensusModule.Configuration.CONSENSUS_MODULE_STATE_TYPE_ID, 0);
        ConsensusModule.State state = ConsensusModule.State.get(counters.getCounterValue(stateId));
        if (stage == Stage.SUSPEND && state == ConsensusModule.State.ACTIVE) {
            ToggleState.SUSPEND.toggle(ClusterControl.findControlToggle(counters, 0));
        } else if (stage == Stage.LIFTED && state == ConsensusModule.State.SUSPENDED) {
            ToggleState.RESUME.toggle(ClusterControl.findControlToggle(counters, 0));
        }
    }
}
