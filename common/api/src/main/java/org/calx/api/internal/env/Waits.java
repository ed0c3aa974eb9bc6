package org.calx.api.internal.env;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** The JDK's timed waits, under their names and with their results, on the clock of the {@link Environment}. */
public final class Waits {
    /** Work that an interrupt can end. */
    public interface Waiting {
        /** Does the work. */
        void run() throws InterruptedException;
    }

    private Waits() {}

    /** Runs work that waits, for a caller that cannot pass an interrupt on. An interrupt ends the work, and stays set on the thread. */
    public static void untilInterrupted(Waiting work) {
        try {
            work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a step and sleeps, again and again, until the thread is interrupted. The interrupt stays set. */
    public static void repeat(Duration pause, Waiting step) {
        untilInterrupted(() -> {
            while (true) {
                step.run();
                sleep(pause);
            }
        });
    }

    /**
     * Pauses between the rounds of a loop that a latch stops. An interrupt stops it too, and stays set.
     *
     * @return whether the loop goes on
     */
    public static boolean pauseUnless(CountDownLatch stopped, Duration pause) {
        try {
            return !await(stopped, pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Checks a condition after each pause, until it holds or the time has passed. An interrupt does not end the wait.
     *
     * @return whether it holds
     */
    public static boolean until(BooleanSupplier condition, Duration timeout, long pauseNs) {
        long deadlineNs = Environment.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (Environment.nanoTime() - deadlineNs > 0) {
                return false;
            }
            parkNanos(pauseNs);
        }
        return true;
    }

    /** Parks until the thread is unparked or the time has passed. */
    public static void parkNanos(long maxNs) {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            LockSupport.parkNanos(maxNs);
        } else {
            simulation.parkNanos(maxNs);
        }
    }

    /** Sleeps; an unpark does not end it. */
    public static void sleep(Duration time) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } else {
            simulation.await(time.toNanos(), new CountDownLatch(1)::await);
        }
    }

    /** Sleeps; an unpark does not end it. */
    public static void sleep(long timeMs) throws InterruptedException {
        sleep(Duration.ofMillis(timeMs));
    }

    /** Whether the latch opened in time. */
    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return latch.await(timeout, unit);
        }
        return simulation.await(unit.toNanos(timeout), latch::await);
    }

    /** Whether the condition was signalled in time. */
    public static boolean await(Condition condition, long timeout, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return condition.await(timeout, unit);
        }
        return simulation.await(unit.toNanos(timeout), condition::await);
    }

    /** Whether a permit was taken in time. */
    public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return semaphore.tryAcquire(timeout, unit);
        }
        return simulation.await(unit.toNanos(timeout), semaphore::acquire);
    }

    /** Waits for a thread to end, at most for a positive time. */
    public static void join(Thread thread, Duration timeout) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            thread.join(timeout.toMillis());
        } else {
            simulation.await(timeout.toNanos(), thread::join);
        }
    }

    /** The queue's head, or null after the timeout. */
    public static <T> T poll(BlockingQueue<T> queue, long timeout, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return queue.poll(timeout, unit);
        }
        AtomicReference<T> head = new AtomicReference<>();
        simulation.await(unit.toNanos(timeout), () -> head.set(queue.take()));
        return head.get();
    }

    /** The future's result, if it comes in time. */
    public static <T> T get(Future<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return future.get(timeout, unit);
        }
        boolean isDone = simulation.await(unit.toNanos(timeout), () -> {
            try {
                future.get();
            } catch (ExecutionException e) {
                // The second get throws it again.
            }
        });
        if (!isDone) {
            throw new TimeoutException();
        }
        return future.get();
    }

    /** Waits for the future's result. An unchecked failure is thrown as it is, without the wrapper that {@code join} adds. */
    public static <T> T result(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the future, which fails with a {@link TimeoutException} unless it completes in time. */
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long timeout, TimeUnit unit) {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return future.orTimeout(timeout, unit);
        }
        Runnable cancel =
                simulation.schedule(unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
        future.whenComplete((result, failure) -> cancel.run());
        return future;
    }

    /** Returns the future, which gets the value unless it completes in time. */
    public static <T> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
        Simulation simulation = Environment.simulation();
        if (simulation == null) {
            return future.completeOnTimeout(value, timeout, unit);
        }
        Runnable cancel = simulation.schedule(unit.toNanos(timeout), () -> future.complete(value));
        future.whenComplete((result, failure) -> cancel.run());
        return future;
    }

    /** Passes each task to the executor after a delay. A static field may keep it. */
    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        Executor real = CompletableFuture.delayedExecutor(delay, unit, executor);
        return task -> {
            Simulation simulation = Environment.simulation();
            if (simulation == null) {
                real.execute(task);
            } else {
                simulation.schedule(unit.toNanos(delay), () -> executor.execute(task));
            }
        };
    }

    /** Pauses for the calling thread, which double while there is no work. */
    public static IdleStrategy backoff(long minNs, long maxNs) {
        return Environment.isSimulated()
                ? new SimulatedBackoff(minNs, maxNs)
                : new BackoffIdleStrategy(0, 0, minNs, maxNs);
    }

    private static final class SimulatedBackoff implements IdleStrategy {
        private final long minNs;
        private final long maxNs;
        private long pauseNs;

        SimulatedBackoff(long minNs, long maxNs) {
            this.minNs = minNs;
            this.maxNs = maxNs;
        }

        @Override
        public void idle(int workCount) {
            if (workCount > 0) {
                reset();
                // Nothing preempts a simulated thread.
                Thread.yield();
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            pauseNs = Math.max(minNs, Math.min(maxNs, 2 * pauseNs));
            parkNanos(pauseNs);
        }

        @Override
        public void reset() {
            pauseNs = 0;
        }
    }
}
