package org.calx.lab.internal.compute;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.calx.grid.protocol.AgentApi;
import org.calx.grid.protocol.Storing.KeptDisk;
import org.calx.grid.protocol.Syncing.Details;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.ReportJob;

/** Reports jobs as running without running them. Instances and servers go on until they are stopped; others soon succeed. */
final class SimulatedJobs {
    /** The command of a job that never ends by itself. */
    static final String ENDLESS_COMMAND = "sleep infinity";

    private static final String OUTPUT = "This machine is simulated, so the command was not run.\n";

    /** An order does not name its ports, so a job that may be a server waits this long for a first connection. */
    private static final int SERVER_WAIT_TICKS = 15;

    private final AgentApi api;
    private final String secret;
    private final Map<Attempt, Integer> ticksRun = new HashMap<>();
    private final Set<Long> possibleServers = new HashSet<>();
    private final Set<Long> servers = ConcurrentHashMap.newKeySet();

    private record Attempt(long jobId, int number) {
        static Attempt of(JobOrder job) {
            return new Attempt(job.jobId(), job.attempt());
        }
    }

    SimulatedJobs(AgentApi api, String secret) {
        this.api = api;
        this.secret = secret;
    }

    /** Takes the details of a new plan. Every job with ports has some. */
    void describe(List<Details> details) {
        details.forEach(job -> possibleServers.add(job.jobId()));
    }

    /** Notes that a job's port has had a connection. Any thread may call it. */
    void keepRunning(long jobId) {
        servers.add(jobId);
    }

    /** Moves each job of the plan on by one tick. */
    void follow(List<JobOrder> orders, List<KeptDisk> disks) {
        List<Long> jobIds = orders.stream().map(JobOrder::jobId).toList();
        possibleServers.retainAll(jobIds);
        servers.retainAll(jobIds);
        ticksRun.keySet().retainAll(orders.stream().map(Attempt::of).toList());
        for (JobOrder job : orders) {
            Optional<KeptDisk> disk = disks.stream()
                    .filter(each -> each.jobId().equals(Optional.of(job.jobId())))
                    .findFirst();
            // An instance starts once the venue knows that its disk exists.
            if (disk.map(KeptDisk::mustExist).orElse(true)) {
                advance(job, disk.isPresent());
            }
        }
    }

    private void advance(JobOrder job, boolean isInstance) {
        int ticks = ticksRun.getOrDefault(Attempt.of(job), 0);
        boolean isEndless = isInstance || servers.contains(job.jobId()) || ENDLESS_COMMAND.equals(job.command());
        boolean awaitsConnection = possibleServers.contains(job.jobId()) && ticks < SERVER_WAIT_TICKS;
        if (ticks == 0) {
            report(job, JobState.RUNNING, Optional.empty());
        } else if (!isEndless && !awaitsConnection) {
            report(job, JobState.SUCCEEDED, Optional.of(0));
        }
        ticksRun.put(Attempt.of(job), ticks + 1);
    }

    private void report(JobOrder job, JobState state, Optional<Integer> exitCode) {
        String log = Base64.getEncoder().encodeToString(OUTPUT.getBytes(StandardCharsets.UTF_8));
        api.reportJob(new ReportJob(secret, job.jobId(), job.attempt(), state, exitCode, Optional.empty(), 0, log));
    }
}
