package org.calx.lab.internal.compute;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;

/** Repeats the tasks of simulated participants on one thread. A task that fails stops neither itself nor the others. */
public final class Routine implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Routine.class.getName());
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final List<Task> tasks = new ArrayList<>();
    private final Thread thread;
    private volatile boolean isClosed;

    private static final class Task {
        private final int intervalTicks;
        private final Runnable work;
        private long dueTick;
        private boolean isReported;

        Task(int intervalTicks, Runnable work) {
            this.intervalTicks = intervalTicks;
            this.work = work;
        }
    }

    /** Creates a routine that waits for {@link #start}. */
    public Routine(String threadName) {
        thread = Thread.ofPlatform().name(threadName).daemon().unstarted(this::run);
    }

    /** Returns a client of the compute market that stops waiting when its thread is interrupted. */
    public static BuyerClient client(Rpc rpc) {
        return new BuyerClient(rpc, Routine::pause);
    }

    static void pause() {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        if (Thread.currentThread().isInterrupted()) {
            throw new RpcException("stopped", "the demo is ending");
        }
    }

    /** Adds a task before the start. It runs every so many ticks of two seconds, and after a failure at the next one. */
    public void every(int ticks, Runnable work) {
        tasks.add(new Task(ticks, work));
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    private void run() {
        for (long tick = 0; !isClosed; tick++) {
            runDueTasks(tick);
            LockSupport.parkNanos(TICK.toNanos());
        }
    }

    void runDueTasks(long tick) {
        for (Task task : tasks) {
            if (isClosed || tick < task.dueTick) {
                continue;
            }
            try {
                task.work.run();
                task.dueTick = tick + task.intervalTicks;
            } catch (RpcException e) {
                // A service has yet to start, or visitors have taken what the task wanted.
                LOG.log(System.Logger.Level.DEBUG, thread.getName() + ": " + e.getMessage());
            } catch (RuntimeException e) {
                if (!task.isReported && !isClosed) {
                    LOG.log(System.Logger.Level.WARNING, thread.getName() + " repeats a task that has failed", e);
                }
                task.isReported = true;
            }
        }
    }

    /** Interrupts the running task, and waits for its end. */
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        Waits.untilInterrupted(thread::join);
    }
}
