package org.calx.cluster;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Takes a snapshot again and again while the node leads, or in the background on every node of a large venue, and prunes after each time; between them it looks at the disk. */
final class SnapshotTimer implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("org.calx.cluster");

    private static final long DISK_CHECK_SECONDS = 10;

    private final ScheduledExecutorService executor;

    private SnapshotTimer(ScheduledExecutorService executor) {
        this.executor = executor;
    }

    /** Begins; there are no snapshots if their interval is zero. */
    static SnapshotTimer start(
            ClusterNode node, ClusterNodeConfig config, DiskRoom room, BackgroundSnapshots background) {
        Duration interval = config.snapshotInterval();
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "calx-snapshots");
            thread.setDaemon(true);
            return thread;
        });
        executor.scheduleWithFixedDelay(room::check, 0, DISK_CHECK_SECONDS, TimeUnit.SECONDS);
        if (!interval.isZero()) {
            executor.scheduleWithFixedDelay(
                    () -> run(node, config.retention(), background),
                    interval.toMillis(),
                    interval.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
        return new SnapshotTimer(executor);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private static void run(ClusterNode node, Retention retention, BackgroundSnapshots background) {
        try {
            if (!background.areNeeded() || !tryInBackground(node)) {
                node.takeSnapshot();
            }
            if (!retention.isEverything()) {
                PruneReport report = node.prune(retention);
                LOGGER.log(System.Logger.Level.INFO, "pruned: {0}", report);
            }
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.WARNING, "snapshot or pruning failed", e);
        }
    }

    /** @return false if it failed: a pause is then better than a log that grows for ever */
    private static boolean tryInBackground(ClusterNode node) {
        try {
            node.takeBackgroundSnapshot();
            return true;
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.WARNING, "the background snapshot failed", e);
            return false;
        }
    }
}
