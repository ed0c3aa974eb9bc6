package org.calx.cluster;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.calx.api.client.internal.Wakeups;

/**
 * What the consensus thread of a hosted node does between its duty cycles. It wakes the archive only for new commands, and the exchange only
 * for committed ones. No command waits for a timer: those that arrive during a sync share the next one. Aeron alone decides what is committed,
 * so this changes only when threads run.
 */
final class GroupCommit implements IdleStrategy {
    private final Wakeups wakeups;
    private final IdleStrategy sleeping;
    private final LongSupplier commitPosition;
    private final Consumer<Wakeups.Role> wake;
    private long committedBytes;
    private boolean isSecondCycle;

    /**
     * Wraps the thread's usual strategy.
     *
     * @param commitPosition of the log, in bytes
     * @param wake unparks another thread
     */
    GroupCommit(Wakeups wakeups, IdleStrategy sleeping, LongSupplier commitPosition, Consumer<Wakeups.Role> wake) {
        this.wakeups = wakeups;
        this.sleeping = sleeping;
        this.commitPosition = commitPosition;
        this.wake = wake;
    }

    @Override
    public void idle(int workCount) {
        if (wakeups.isAwake()) {
            sleeping.idle(workCount);
            return;
        }
        boolean hasCommitted = takeCommit();
        if (hasCommitted) {
            wake.accept(Wakeups.Role.EXCHANGE);
        }
        // Aeron counts a commit as one piece of work.
        if (workCount > (hasCommitted ? 1 : 0)) {
            wake.accept(Wakeups.Role.MEDIA);
        }
        // Aeron notices a synced write in one duty cycle, reports no work, and commits it in the next.
        isSecondCycle = !isSecondCycle;
        if (!isSecondCycle && workCount == 0) {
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
