package org.calx.acceptance.simulator.venue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Skips the time in which a venue has nothing to do. */
final class Skips {
    static final long MAX_BUSY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than the one-second rounds by which parts pass work on. */
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(1_700);

    /** Spans the start of the next second, at which a part does its round. */
    private static final long BRIEF_STOP_NS = TimeUnit.MILLISECONDS.toNanos(1_050);

    /** Longer than a command and its result take, and than an agent's pause. */
    private static final long BRIEF_QUIET_NS = TimeUnit.MILLISECONDS.toNanos(160);

    private final Scheduler scheduler;
    private final SimulatedNode node;
    private final MemoryNetwork network;
    private final List<LongSupplier> alarms = new ArrayList<>();
    private Set<String> sleepers = Set.of();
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

    void setSleepers(Set<String> names) {
        sleepers = new TreeSet<>(names);
    }

    void advanceTo(long endNs) {
        runUntilQuiet(quietNs(), quietNs());
        boolean isBrief = false;
        while (isBrief || scheduler.epochNs() < endNs) {
            long nowNs = scheduler.epochNs();
            long untilFullNs = Math.clamp(
                    endNs - nowNs, 0, Math.min(scheduler.untilDueNs(sleepers::contains), strideNs - nowNs % strideNs));
            long untilAlarmNs = alarms.stream()
                    .mapToLong(alarm -> TimeUnit.SECONDS.toNanos(alarm.getAsLong()) - nowNs)
                    .reduce(scheduler.untilDueNs(_ -> true), Math::min);
            long spanNs = node.beforeSkip(Math.clamp(untilAlarmNs, 0, untilFullNs));
            isBrief = !sleepers.isEmpty() && spanNs + QUIET_NS < untilFullNs;
            if (isBrief) {
                stopBriefly(spanNs);
            } else {
                sleepers.forEach(scheduler::wake);
                scheduler.skip(spanNs);
                runUntilQuiet(quietNs(), quietNs());
            }
        }
    }

    private long quietNs() {
        return sleepers.isEmpty() ? QUIET_NS : BRIEF_STOP_NS;
    }

    private void stopBriefly(long afterNs) {
        scheduler.putToSleep(sleepers);
        if (afterNs > 0) {
            scheduler.skip(afterNs);
        }
        runUntilQuiet(afterNs > 0 ? BRIEF_STOP_NS : BRIEF_QUIET_NS, BRIEF_QUIET_NS);
    }

    private void runUntilQuiet(long minNs, long quietNs) {
        long startNs = scheduler.nowNs();
        long leftNs = minNs;
        while (leftNs > 0 && scheduler.nowNs() - startNs < MAX_BUSY_NS) {
            scheduler.runUntil(() -> false, leftNs);
            leftNs = node.changedNs() + quietNs - scheduler.nowNs();
        }
        // A skip would make any call in flight time out.
        scheduler.runUntil(() -> scheduler.isIdle() && !node.hasCommands() && !network.isBusy(), MAX_BUSY_NS);
    }
}
