package org.calx.provider.agent;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.provider.ToolException;
import org.calx.provider.engine.JobKey;

/** Long work on jobs' files, which must not hold up the agent's cycle. A killed agent does it again. One thread uses an instance. */
final class Background implements AutoCloseable {
    private final Map<JobKey, FutureTask<Void>> tasks = new HashMap<>();
    private final Map<JobKey, Thread> threads = new HashMap<>();

    /** Something that takes long. */
    interface Step {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Starts a job's step unless it runs or is done. A step that failed throws its exception here, and starts again with the next call.
     *
     * @return whether it is done
     */
    boolean advance(JobKey job, Supplier<Step> step) {
        FutureTask<Void> task = tasks.get(job);
        if (task == null) {
            Step work = step.get();
            task = new FutureTask<>(() -> {
                work.run();
                return null;
            });
            tasks.put(job, task);
            threads.put(
                    job,
                    Environment.start(
                            Thread.ofPlatform().daemon().name(job.name()).unstarted(task)));
        }
        if (task.state() == Future.State.FAILED) {
            tasks.remove(job);
            throw task.exceptionNow() instanceof RuntimeException e
                    ? e
                    : new ToolException("cannot move the files of " + job.name() + ": " + task.exceptionNow());
        }
        return task.isDone();
    }

    /** Waits for a step's end, for at most this long. {@link #advance} then gives its outcome. */
    void await(JobKey job, long maxMs) {
        try {
            Waits.get(tasks.get(job), maxMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException leftToAdvance) {
            // It has failed, or goes on.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Forgets a step that is done, so that the next call starts another. */
    void forget(JobKey job) {
        tasks.remove(job);
    }

    /** Ends and forgets the steps of all other jobs. */
    void retain(Set<JobKey> jobs) {
        for (JobKey job : List.copyOf(threads.keySet())) {
            if (!jobs.contains(job)) {
                tasks.remove(job);
                Thread thread = threads.remove(job);
                thread.interrupt();
                Waits.untilInterrupted(thread::join);
            }
        }
    }

    @Override
    public void close() {
        retain(Set.of());
    }
}
