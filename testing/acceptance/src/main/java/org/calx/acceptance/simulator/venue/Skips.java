package org.calx.acceptance.simulator.venue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Skips the time in which a venue has nothing to do. */
final class Skips {
    static final long MAX_BUSY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than the one-second rounds by which parts pass work on. */
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(1_700);

    private final Scheduler scheduler;
    private final SimulatedNode node;
    private final MemoryNetwork network;
    private final List<LongSupplier> alarms = new ArrayList<>();
    private long strideNs = TimeUnit.HOURS.toNanos(4);

    Skips(Scheduler scheduler, SimulatedNode node, MemoryNetwork network) {
        this.scheduler = scheduler;
        this.node = node;
        this.network = network;
    }

    void setStrideNs(long newStrideNs) {
        strideNs = newStrideNs;
    }

    void addAlarm(LongSupplier alarm) {
        alarms.add(alarm);
    }

    void advanceTo(long endNs) {
        runUntilQuiet();
        for (long nowNs = scheduler.epochNs(); nowNs < endNs; nowNs = scheduler.epochNs()) {
            long stopNs = alarms.stream()
                    .mapToLong(alarm -> TimeUnit.SECONDS.toNanos(alarm.getAsLong()))
                    .reduce(endNs, Math::min);
            long maxNs = Math.min(scheduler.untilDueNs(), strideNs - nowNs % strideNs);
            scheduler.skip(node.beforeSkip(Math.clamp(stopNs - nowNs, 0, maxNs)));
            runUntilQuiet();
        }
    }

    private void runUntilQuiet() {
        long startNs = scheduler.nowNs();
        long leftNs = QUIET_NS;
        while (leftNs > 0 && scheduler.nowNs() - startNs < MAX_BUSY_NS) {
            scheduler.runUntil(() -> false, leftNs);
            leftNs = node.changedNs() + QUIET_NS - scheduler.nowNs();
        }
        // A skip would make any call in flight time out.
        scheduler.runUntil(() -> scheduler.isIdle() && !node.hasCommands() && !network.isBusy(), MAX_BUSY_NS);
    }
}
