package org.calx.cluster;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.calx.api.client.internal.Wakeups;

/**
 * What the consensus thread of a hosted node does between its duty cycles. It wakes the archive only for new commands, and the exchange only
 * for committed ones. While the log is busy, commands wake nobody, and those of an interval share one sync. Aeron alone decides what is
 * committed, so this changes only when threads run.
 */
final class GroupCommit implements IdleStrategy {
    /** A client that waits for each answer still reaches the default limit of 200 orders a second. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** The log is busy after a write of so many. One order can be two commands, and a lone client gains nothing by a wait. */
    private static final int BUSY_COMMANDS = 3;

    private final Wakeups wakeups;
    private final IdleStrategy sleeping;
    private final LongSupplier commitPosition;
    private final Scheduling scheduling;
    private long committedBytes;

    private long nextWriteNs;
    private int unwrittenCommands;
    private boolean isSecondCycle;

    /** How the consensus thread reads the time, parks itself for some nanoseconds, and unparks another thread. */
    record Scheduling(NanoClock clock, LongConsumer park, Consumer<Wakeups.Role> wake) {}

    /**
     * Wraps the thread's usual strategy.
     *
     * @param commitPosition of the log, in bytes
     */
    GroupCommit(Wakeups wakeups, IdleStrategy sleeping, LongSupplier commitPosition) {
        this(
                wakeups,
                sleeping,
                commitPosition,
                new Scheduling(System::nanoTime, LockSupport::parkNanos, wakeups::wake));
    }

    GroupCommit(Wakeups wakeups, IdleStrategy sleeping, LongSupplier commitPosition, Scheduling scheduling) {
        this.wakeups = wakeups;
        this.sleeping = sleeping;
        this.commitPosition = commitPosition;
        this.scheduling = scheduling;
        nextWriteNs = scheduling.clock().nanoTime();
    }

    @Override
    public void idle(int workCount) {
        if (wakeups.isAwake()) {
            wakeups.collectCommands(false);
            sleeping.idle(workCount);
            return;
        }
        long nowNs = scheduling.clock().nanoTime();
        boolean hasCommitted = takeCommit();
        if (hasCommitted) {
            scheduling.wake().accept(Wakeups.Role.EXCHANGE);
        }
        // Aeron counts a commit as one piece of work.
        unwrittenCommands += Math.max(0, workCount - (hasCommitted ? 1 : 0));
        if (unwrittenCommands > 0 && nowNs - nextWriteNs >= 0) {
            nextWriteNs = unwrittenCommands >= BUSY_COMMANDS ? nowNs + INTERVAL_NS : nowNs;
            unwrittenCommands = 0;
            scheduling.wake().accept(Wakeups.Role.MEDIA);
        }
        // Aeron notices a synced write in one duty cycle, reports no work, and commits it in the next.
        isSecondCycle = !isSecondCycle;
        if (!isSecondCycle) {
            sleep(nextWriteNs - nowNs, workCount);
        }
    }

    /** Sleeps until the next write is due, or without one until there is work. */
    private void sleep(long waitNs, int workCount) {
        boolean mayHaveMissedCommands = wakeups.collectCommands(waitNs > 0);
        if (waitNs > 0) {
            scheduling.park().accept(waitNs);
        } else if (workCount == 0 && !mayHaveMissedCommands) {
            sleeping.idle(0);
        }
    }

    /** Whether more is committed than at the last call. */
    private boolean takeCommit() {
        long beforeBytes = committedBytes;
        committedBytes = commitPosition.getAsLong();
        return committedBytes != beforeBytes;
    }

    @Override
    public void idle() {
        sleeping.idle();
    }

    @Override
    public void reset() {
        sleeping.reset();
    }
}
