package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.provider.ToolException;
import org.calx.provider.engine.local.LocalEngine;

/** Runs the {@link Proofs} when the agent starts, and again while one fails. One thread uses an instance. */
final class ProofSchedule implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Proofs.class.getName());
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(5);

    private final Proofs proofs;
    private CompletableFuture<Set<String>> failed;
    private Set<String> lastFailed;
    private boolean hasRun;
    private long retryNs = Environment.nanoTime();

    ProofSchedule(Proofs proofs) {
        this.proofs = proofs;
        lastFailed = Proofs.failures(proofs.folder()).keySet();
        failed = CompletableFuture.completedFuture(lastFailed);
    }

    /**
     * The features that are not proved. An idle agent waits for the answer. A busy one must serve its tenants, so it goes by the last answer
     * meanwhile; on a cluster, whose trial needs free nodes, until it is idle.
     */
    Set<String> unproven(boolean isIdle) {
        boolean isDue = failed.isDone() && (!hasRun || !lastFailed.isEmpty()) && Environment.nanoTime() - retryNs >= 0;
        if (isDue && (isIdle || proofs.engine() instanceof LocalEngine)) {
            hasRun = true;
            retryNs = Environment.nanoTime() + RETRY_NS;
            failed = CompletableFuture.supplyAsync(
                    this::prove,
                    work -> Environment.start(
                            Thread.ofPlatform().daemon().name("calx-proofs").unstarted(work)));
        }
        lastFailed = isIdle ? failed.join() : failed.getNow(lastFailed);
        if (isDue && isIdle) {
            // Trials that took longer than the pause would start again at once, and keep the agent from serving.
            retryNs = Environment.nanoTime() + RETRY_NS;
        }
        return lastFailed;
    }

    /** The features that failed their last proof. It starts none. */
    Set<String> lastFailed() {
        return lastFailed;
    }

    /** Ends the pause before the next try. */
    void retryNow() {
        retryNs = Environment.nanoTime();
    }

    private Set<String> prove() {
        try {
            proofs.run();
        } catch (ToolException e) {
            LOG.log(Level.WARNING, "cannot try the engine's features: " + e.getMessage());
        }
        return Proofs.failures(proofs.folder()).keySet();
    }

    /** Waits until no trial runs. */
    @Override
    public void close() {
        failed.join();
    }
}
