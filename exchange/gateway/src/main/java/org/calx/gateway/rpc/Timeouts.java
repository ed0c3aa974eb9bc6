package org.calx.gateway.rpc;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Fails results that take too long, at most {@value #SWEEP_MS} ms late. Thread-safe.
 *
 * <p>{@link CompletableFuture#orTimeout} wakes a scheduler thread twice for each request, which costs a tenth of an order.
 */
final class Timeouts {
    private static final long SWEEP_MS = 20;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(SWEEP_MS, TimeUnit.MILLISECONDS, Runnable::run);

    private final long timeoutNs;
    private final Map<CompletableFuture<?>, Long> deadlinesNs = new ConcurrentHashMap<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    Timeouts(long timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    /** Makes the result fail with a {@link TimeoutException} unless it completes in time. @return the same result */
    <T> CompletableFuture<T> limit(CompletableFuture<T> result) {
        if (!result.isDone()) {
            deadlinesNs.put(result, System.nanoTime() + timeoutNs);
            result.whenComplete((_, _) -> deadlinesNs.remove(result));
            schedule();
        }
        return result;
    }

    private void schedule() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            LATER.execute(this::sweep);
        }
    }

    private void sweep() {
        isScheduled.set(false);
        long nowNs = System.nanoTime();
        deadlinesNs.forEach((result, deadlineNs) -> {
            if (nowNs - deadlineNs >= 0) {
                result.completeExceptionally(new TimeoutException());
            }
        });
        if (!deadlinesNs.isEmpty()) {
            schedule();
        }
    }
}
