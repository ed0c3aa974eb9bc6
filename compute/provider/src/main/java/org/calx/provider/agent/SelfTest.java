package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;
import org.calx.provider.internal.CudaProbe;

/** Rents a whole node from its engine as a buyer would, and runs a job on it. @param image null for the provider's own environment */
record SelfTest(Engine engine, Engine.Node node, String image, long leaseId) {
    /** Above every lease of a venue. */
    static final long LEASE_ID = 999_999_999_999L;

    /** Enough to pull an image of several gigabytes. */
    private static final long MAX_S = 3_600;

    private static final long MAX_TRIAL_S = 120;
    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String STARTED = "started";
    private static final String COMPUTED = "computed:";

    /** A product of matrices of ones has a known value. */
    private static final String SCRIPT = """
            echo "$(id -un 2>/dev/null) on $(uname -r), $(df -Pk . | awk 'END {print int($4 / 1024)}') MiB free"
            ! command -v nvidia-smi >/dev/null || nvidia-smi --query-gpu=name,driver_version --format=csv,noheader | sort -u
            python3 -c 'import torch' 2>/dev/null || exit 0
            """ + Benchmark.command(Benchmark.DEVICES + """
        wanted = int(os.environ["GPUS"])
        assert api.device_count() >= wanted, f"PyTorch sees {api.device_count()} of {wanted} GPUs"
        for device in [f"{kind}:{gpu}" for gpu in range(wanted)] or ["cpu"]:
            ones = torch.ones(256, 256, device=device)
            assert (ones @ ones).eq(256).all(), f"{device} gets a wrong product"
        print("%s", f"PyTorch {torch.__version__} on", f"{wanted} GPUs" if wanted else "the CPU")
        """.formatted(COMPUTED));

    SelfTest(Engine engine, Engine.Node node, String image) {
        this(engine, node, image, LEASE_ID);
    }

    /** Why a trial job fails on the first node that is up; empty if it passes. The engine must be idle. */
    static Optional<String> trial(Engine engine) {
        try {
            engine.nodes().stream()
                    .filter(node -> node.availability() == Engine.Availability.UP)
                    .findFirst()
                    .ifPresent(node -> new SelfTest(engine, node, null).output("", MAX_TRIAL_S));
            return Optional.empty();
        } catch (ToolException e) {
            return Optional.of(e.getMessage());
        }
    }

    List<Check> run() {
        try {
            return checks(Optional.empty(), output(SCRIPT));
        } catch (ToolException | InvalidJobException e) {
            return checks(Optional.of(e.getMessage()), "");
        }
    }

    /** Runs a script after the trial. @throws ToolException unless both succeed */
    String output(String script) {
        return output(script, MAX_S);
    }

    /** The same for a script that takes no time. */
    String briefOutput(String script) {
        return output(script, MAX_TRIAL_S);
    }

    /**
     * Does something while a job runs.
     *
     * @throws ToolException unless the job starts
     */
    void during(Consumer<JobKey> work) {
        withJob("echo " + STARTED + "; exec sleep " + MAX_TRIAL_S + "\n", MAX_TRIAL_S, job -> {
            await(
                    () -> Optional.of(job)
                            .filter(_ ->
                                    log(job).contains(STARTED) || ended(job).isPresent()),
                    job,
                    MAX_TRIAL_S);
            ended(job).ifPresent(run -> {
                throw new ToolException(Trial.failure(engine, run).orElse("a trial job ended early"));
            });
            work.accept(job.key());
            return null;
        });
    }

    /** Passes on what a brief script has printed, even if it fails, hangs or cannot be stopped. */
    void observe(String script, Consumer<String> onOutput) {
        withJob(script, MAX_TRIAL_S, job -> {
            try {
                return await(() -> ended(job), job, MAX_TRIAL_S);
            } finally {
                onOutput.accept(log(job));
            }
        });
    }

    /**
     * Runs a script that leaves files, unless it is stopped first.
     *
     * @param read takes its output and its working folder, before that is deleted
     * @throws ToolException if the script fails
     */
    <T> Optional<T> collect(String script, BooleanSupplier isStopped, BiFunction<String, Path, Optional<T>> read) {
        return withJob(script, MAX_S, job -> {
            await(() -> isStopped.getAsBoolean() ? Optional.of(job) : ended(job).map(_ -> job), job, MAX_S);
            return ended(job)
                    .flatMap(run -> read.apply(
                            logOfSuccess(job, run),
                            engine.shelf(leaseId).orElseThrow().source()));
        });
    }

    private String output(String script, long maxS) {
        return withJob(script, maxS, job -> logOfSuccess(job, await(() -> ended(job), job, maxS)));
    }

    private String logOfSuccess(Job job, Run run) {
        Trial.failure(engine, run).ifPresent(reason -> {
            throw new ToolException(reason);
        });
        return log(job);
    }

    private Optional<Run> ended(Job job) {
        return engine.runs().stream()
                .filter(each -> each.job().equals(job.key()) && each.hasEnded())
                .findFirst();
    }

    private String log(Job job) {
        return new String(engine.log(job.key(), 0, MAX_OUTPUT_BYTES), UTF_8).strip();
    }

    private static int units(Engine.Node node) {
        return node.gpus() > 0 ? node.gpus() : node.cores();
    }

    private <T> T withJob(String script, long maxS, Function<Job, T> work) {
        long nowS = Instant.now().getEpochSecond();
        Assignment lease = new Assignment(
                leaseId,
                "selftest",
                node.gpus() > 0 ? "GPU" : Enrolment.CPU,
                List.of(new Slot(node.name(), units(node))),
                nowS,
                nowS + 2 * maxS,
                false,
                Metering.JOB);
        // Without slots the trial leaves the GPUs alone, so only the probe judges them.
        Job job = Trial.job(leaseId == CudaProbe.LEASE_ID ? Engine.withSlots(lease, List.of()) : lease, 1, script);
        try {
            release();
            engine.hold(lease);
            await(
                    () -> Optional.of(job)
                            .filter(_ -> image == null ? engine.submit(lease, job) : engine.submit(lease, job, image)),
                    job,
                    maxS);
            return work.apply(job);
        } finally {
            release();
        }
    }

    private List<Check> checks(Optional<String> failure, String output) {
        Check job = Check.require(
                node.name() + " trial job",
                failure.isEmpty(),
                failure.orElse(output.lines()
                        .filter(line -> !line.startsWith(COMPUTED))
                        .collect(Collectors.joining("; "))),
                "it runs, and sees its GPUs",
                "fix what it names; buyers' jobs would fail in the same way");
        Optional<String> computed = output.lines()
                .filter(line -> line.startsWith(COMPUTED))
                .map(line -> line.substring(COMPUTED.length()).strip())
                .findFirst();
        return failure.isPresent()
                ? List.of(job)
                : List.of(
                        job,
                        Check.advise(
                                node.name() + " computation",
                                computed.isPresent(),
                                computed.orElse("the job has no PyTorch"),
                                "a matrix product on each device",
                                "pass --in-image with an image that has PyTorch, or install it for /usr/bin/python3"));
    }

    private <T> T await(Supplier<Optional<T>> step, Job job, long maxS) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(maxS);
        while (System.nanoTime() - deadlineNs < 0) {
            Optional<T> result = step.get();
            if (result.isPresent()) {
                return result.get();
            }
            LockSupport.parkNanos(POLL_NS);
        }
        throw new ToolException("a trial job has not ended after " + maxS + " s"
                + engine.waiting(job.key()).map(wait -> ": " + wait.reason()).orElse(""));
    }

    /** Also what an interrupted test has left. An engine refuses while a job is still ending. */
    private void release() {
        long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (engine.held().contains(leaseId)) {
            try {
                List<Run> live = engine.runs().stream()
                        .filter(run -> run.job().leaseId() == leaseId && !run.hasEnded())
                        .toList();
                live.forEach(run -> engine.cancel(run.job()));
                if (live.isEmpty()) {
                    engine.release(leaseId);
                } else if (System.nanoTime() - deadlineNs > 0) {
                    throw new ToolException("the trial job on " + node.name() + " does not stop");
                }
            } catch (ToolException e) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw e;
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
