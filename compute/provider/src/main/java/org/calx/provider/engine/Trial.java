package org.calx.provider.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.Slot;

/** A job of the agent's own, which proves that a lease can run one and that it sees its GPUs. No job of a buyer has its number. */
public final class Trial {
    private static final long JOB_ID = 0;
    private static final int MAX_LOG_BYTES = 2_000;

    /** Where the job has a PyTorch for GPUs, it computes on each. A product of matrices of ones has a known value. */
    private static final String PRODUCT = """
        import importlib.util, sys
        try: status = __import__("ctypes").CDLL("libcuda.so.1").cuInit(0)
        except (ImportError, OSError, AttributeError): status = 0
        if status in (802, 803): sys.exit(f"CUDA fails with error {status}: the fabric or the driver is not ready")
        if not importlib.util.find_spec("torch"): sys.exit()
        """ + Benchmark.DEVICES + """
        if kind == "cuda" and not (torch.version.cuda or torch.version.hip): sys.exit()
        wanted = int(os.environ["GPUS"])
        if api.device_count() < wanted: sys.exit(f"PyTorch sees {api.device_count()} of {wanted} GPUs")
        for gpu in range(wanted):
            ones = torch.ones(256, 256, device=f"{kind}:{gpu}")
            if not (ones @ ones).eq(256).all(): sys.exit(f"GPU {gpu} gets a wrong product")
        """;

    private static final String SCRIPT = """
            # A tenant's own programs must not decide whether the node works.
            PATH=${PATH#"$HOME"/.local/bin:}
            echo > .calx-trial-$CALX_NODE_RANK
            rm .calx-trial-$CALX_NODE_RANK
            if [ "$GPUS" -gt 0 ] && command -v nvidia-smi >/dev/null; then
              list=$(nvidia-smi -L 2>&1) || { echo "nvidia-smi fails in a job: $list"; exit 1; }
              seen=$(echo "$list" | grep -c '^GPU ') || true
              [ "$seen" -ge "$GPUS" ] || { echo "a job sees $seen of its $GPUS GPUs"; exit 1; }
            fi
            [ "$GPUS" = 0 ] || ! command -v python3 >/dev/null || \\
            """ + Benchmark.command(PRODUCT);

    private Trial() {}

    public static boolean isTrial(JobKey job) {
        return job.jobId() == JOB_ID;
    }

    /** @param number from 1 @param then a script that runs once the trial has passed */
    public static Job job(Assignment lease, int number, String then) {
        int gpus = lease.model().equals(Enrolment.CPU)
                ? 0
                : lease.slots().stream().mapToInt(Slot::units).min().orElse(0);
        return new Job(
                new JobOrder(
                        JOB_ID,
                        number,
                        lease.leaseId(),
                        "trial",
                        "",
                        SCRIPT + then,
                        Map.of("GPUS", Integer.toString(gpus)),
                        0,
                        "",
                        0),
                null,
                1);
    }

    /** What an ended trial printed. */
    public static String output(Engine engine, Run run) {
        return new String(engine.log(run.job(), 0, MAX_LOG_BYTES), UTF_8).strip();
    }

    /** Why an ended trial failed; empty if it passed. */
    public static Optional<String> failure(Engine engine, Run run) {
        if (run.state() == Run.State.EXITED && run.exitCode() == 0) {
            return Optional.empty();
        }
        String output = output(engine, run);
        return Optional.of("a trial job "
                + (run.state() == Run.State.EXITED ? "exited with code " + run.exitCode() : "did not finish")
                + (output.isEmpty() ? " and printed nothing" : ": " + output));
    }
}
