package org.calx.provider.engine.slurm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine.Wait;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.telemetry.Allocation;
import org.calx.provider.telemetry.ToolOutput;

/**
 * Reads runs from {@code sacct}, which alone decides times and ends, and from {@code squeue}, which knows of a start some
 * seconds earlier.
 *
 * <p>A tenant can submit jobs under any name from inside its own, so a run is identified by the job id that the agent
 * got, and no free text is asked for.
 */
final class SlurmAccounting {
    private static final String COLUMNS = "JobIDRaw,State,Submit,Start,End,AllocTRES,ExitCode";

    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    private SlurmAccounting() {}

    /** @param jobs by Slurm's id @param sellsCores whether a lease's units are cores */
    static List<Run> read(Tools tools, Map<String, JobKey> jobs, LongPredicate sellsCores) {
        Map<String, Run> runs = new LinkedHashMap<>();
        jobs.forEach((id, job) -> runs.put(id, new Run(job, Run.State.QUEUED, null, null, null, 0)));
        if (jobs.isEmpty()) {
            return List.of();
        }
        String ids = String.join(",", jobs.keySet());
        // squeue fails for a single id that slurmctld has forgotten; sacct still has that job.
        for (String id : tools.attempt(List.of("squeue", "-h", "-t", "R", "-o", "%A", "-j", ids), "")
                .text()
                .split("\\s+")) {
            runs.computeIfPresent(id, (_, run) -> new Run(run.job(), Run.State.RUNNING, null, null, null, 0));
        }
        String table = tools.with("SLURM_TIME_FORMAT", "%s").run("sacct", "-a", "-X", "-P", "-j", ids, "-o", COLUMNS);
        Map<String, String> exits = new LinkedHashMap<>();
        table.lines().map(line -> line.split("\\|")).forEach(row -> exits.put(row[0], row[row.length - 1]));
        for (Allocation allocation : ToolOutput.parse(table).jobs()) {
            JobKey job = jobs.get(allocation.jobId());
            if (job != null && !allocation.state().equals("PENDING")) {
                long units = sellsCores.test(job.leaseId()) ? allocation.cpus() : allocation.gpus();
                runs.put(allocation.jobId(), run(job, allocation, exits.get(allocation.jobId()), (int) units));
            }
        }
        return List.copyOf(runs.values());
    }

    private static Run run(JobKey job, Allocation allocation, String exit, int units) {
        Run.State state = allocation.endS() == null
                ? Run.State.RUNNING
                : switch (allocation.state()) {
                    case "NODE_FAIL", "BOOT_FAIL", "PREEMPTED", "REQUEUED" -> Run.State.LOST;
                    case "CANCELLED", "TIMEOUT", "DEADLINE" -> Run.State.CANCELLED;
                    default -> Run.State.EXITED;
                };
        Integer exitCode = null;
        if (state == Run.State.EXITED) {
            int status = Integer.parseInt(exit.split(":")[0]);
            int signal = Integer.parseInt(exit.split(":")[1]);
            exitCode = status != 0 || allocation.state().equals("COMPLETED") ? status : signal != 0 ? 128 + signal : 1;
            // Slurm notes it as 0:125, which is no signal.
            exitCode = "OUT_OF_MEMORY".equals(allocation.state()) ? KILLED : exitCode;
        }
        return new Run(job, state, exitCode, allocation.startS(), allocation.endS(), units);
    }

    /** Why a job of an account is pending; empty if it is not. */
    static Optional<Wait> waiting(Tools tools, String account, String id) {
        // A tenant can submit and hold jobs itself, which must not look like a fault of the cluster.
        List<String> queue = tools.run("squeue", "-h", "-A", account, "-o", "%A %t %r")
                .lines()
                .toList();
        boolean byTenant =
                queue.stream().anyMatch(line -> line.matches("\\d+ (R .*|PD (JobHeldUser|BeginTime|Dependency.*))"));
        return queue.stream()
                .filter(line -> line.startsWith(id + " PD "))
                .findFirst()
                .map(line -> new Wait(
                        byTenant ? Wait.Cause.PROGRESS : Wait.Cause.ENGINE,
                        "Slurm's reason is " + line.split(" ", 3)[2]));
    }
}
