package org.calx.grid.job;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Running.Logs;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.job.workloads.Accidents;
import org.calx.grid.job.workloads.FailedStarts;
import org.calx.grid.job.workloads.JobLogs;
import org.calx.grid.job.workloads.Restarts;
import org.calx.grid.job.workloads.Retries;
import org.calx.grid.market.Leases;
import org.calx.grid.market.leases.Hours;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.Chunk;
import org.calx.grid.protocol.Work.GetFolder;
import org.calx.grid.protocol.Work.JobAck;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.ReportJob;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.grid.recovery.lost.Reconnects;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.JobSecrets;
import org.calx.grid.state.Lease;
import org.calx.grid.state.LeaseUse;
import org.calx.grid.state.Texts;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiException;

/** Queues jobs on leases, and keeps what agents report of them. */
public final class Jobs {
    private static final long KEPT_LOG_BYTES = Work.KEPT_LOG_BYTES;
    /** Keeps the sum of many attempts' offsets from overflowing. */
    private static final long MAX_LOG_OFFSET = 1L << 48;

    /** How long a job waits for a lease that its provider cannot deliver. */
    private static final long MAX_FAULT_S = 300;

    private static final int MAX_OPEN_PER_LEASE = 100;
    static final int MAX_ENV_CHARS = 16_000;

    private final Grid grid;
    private final Hours leases;
    private final Folders folders;
    private final JobSecrets secrets;
    private final Restarts restarts;
    private final Retries retries;
    private final Reconnects reconnects;
    private final JobLogs jobLogs;
    private final FailedStarts failedStarts;
    private final GradeChecks gradeChecks;

    /** Runs the jobs of this grid. */
    public Jobs(Grid grid, Leases leases, Folders folders) {
        this(grid, leases, folders, null);
    }

    /** @param secrets null if no job has any */
    public Jobs(Grid grid, Leases leases, Folders folders, JobSecrets secrets) {
        this.secrets = secrets;
        this.grid = grid;
        this.leases = leases;
        this.folders = folders;
        restarts = new Restarts(grid, grid.clock, grid.leaseStates, grid.workloads, grid.leases, grid.jobs);
        reconnects = new Reconnects(grid.clock, grid.runtime);
        jobLogs = new JobLogs(grid, grid.clock, grid.runtime, secrets);
        failedStarts = new FailedStarts(grid.clock, grid.customers, grid.leases, grid.leaseStates);
        retries = new Retries(grid.clock, grid.leaseStates, grid.workloads, grid.leases);
        gradeChecks = new GradeChecks(grid, this);
    }

    /** Queues a job, and rents its machines if it has no lease. A repeated request returns the first job. */
    public Job submit(int accountId, Submit request) {
        return submit(accountId, request, _ -> {});
    }

    /** @param complete adds to the job before it gets its lease */
    Job submit(int accountId, Submit request, Consumer<Job> complete) {
        return grid.jobs.ofRequest(accountId, request.requestId()).orElseGet(() -> {
            if (request.leaseId().isPresent() == request.resources().isPresent()) {
                throw ApiError.INVALID_PARAMS.because("give either lease_id or resources");
            }
            Job job = create(accountId, request);
            complete.accept(job);
            Lease lease = request.leaseId()
                    .map(id -> usable(leases.held(accountId, id)))
                    .orElseGet(() -> leases.rent(
                            accountId, job.requestId, request.resources().orElseThrow(), Lease.Origin.JOB));
            place(grid.jobs.add(job), lease);
            return job;
        });
    }

    /** A job without a number or a lease. */
    Job create(int accountId, Submit request) {
        Job job = new Job();
        job.accountId = accountId;
        job.requestId = request.requestId();
        job.name = Texts.line(request.name());
        job.setup = withoutNul("setup", request.setup().orElse(""));
        job.command = withoutNul("command", request.command());
        job.env = environment(request.env().orElse(Map.of()));
        job.timeLimitS = request.timeLimitS().orElse(0L);
        job.folderSha256 = request.folderSha256().orElse("");
        job.folderBytes = request.folderSha256()
                .map(sha256 -> folders.verifiedSize(accountId, sha256))
                .orElse(0L);
        return job;
    }

    void place(Job job, Lease lease) {
        grid.bars.require(lease, job.accountId);
        LeaseUse.assign(lease, job);
        job.explain(
                lease,
                LeaseUse.isCrowdedOut(job, lease, grid.nowS())
                        ? "it waits for your other workloads, which run on the hours of lease " + lease.id
                        : null);
        lease.jobs.add(job);
        lease.wake();
    }

    static Lease usable(Lease lease) {
        if (lease.isOver()
                || lease.origin == Lease.Origin.JOB
                || lease.origin == Lease.Origin.AUCTION
                || lease.origin == Lease.Origin.DISK) {
            throw GridErrors.WRONG_STATE.because(
                    "lease " + lease.id + (lease.isOver() ? " is over" : " takes no more jobs"));
        }
        if (lease.jobs.size() >= MAX_OPEN_PER_LEASE) {
            throw GridErrors.LIMIT_REACHED.because("a lease queues at most " + MAX_OPEN_PER_LEASE + " jobs");
        }
        return lease;
    }

    /** The variables, sorted. @throws ApiException if a name or a value cannot be that of a variable */
    public static Map<String, String> environment(Map<String, String> env) {
        env.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_]\\w*")) {
                throw ApiException.invalid(
                        "env", "names must be letters, digits and underscores, not " + Texts.line(name));
            }
            withoutNul("env." + name, value);
        });
        if (env.toString().length() > MAX_ENV_CHARS) {
            throw ApiException.invalid("env", "must have at most " + MAX_ENV_CHARS + " characters");
        }
        return new TreeMap<>(env);
    }

    private static String withoutNul(String param, String text) {
        if (text.indexOf(0) >= 0) {
            throw ApiException.invalid(param, "must not contain a NUL character");
        }
        return text;
    }

    /** Cancels a job; one that is over stays as it is. */
    public void cancel(Job job) {
        if (job.isOpen()) {
            finish(job, JobState.CANCELLED, "cancelled by the buyer");
        }
    }

    /** Fails the jobs that have run for their time limit, or have waited too long for a faulty lease. Their agents then stop them. */
    public void endOverdue() {
        restarts.doWork();
        List<Job> overdue = grid.jobs.open().stream().filter(this::isOverdue).toList();
        if (!overdue.isEmpty()) {
            grid.transact(() -> {
                overdue.forEach(job -> finish(job, JobState.FAILED, whyOverdue(job)));
                return null;
            });
        }
    }

    private String whyOverdue(Job job) {
        if (job.state == JobState.RUNNING) {
            return "it ran for its time limit of " + job.timeLimitS + " s";
        }
        return hasLostSecrets(job) ? "the venue has lost the key to its secrets; run it again" : job.message;
    }

    private boolean hasLostSecrets(Job job) {
        return job.sealedSecrets != null && secrets.open(job).isEmpty();
    }

    private boolean isOverdue(Job job) {
        if (job.state == JobState.RUNNING) {
            return reconnects.isPastTimeLimit(job);
        }
        Lease lease = grid.leases.get(job.leaseId);
        return hasLostSecrets(job)
                || lease != null
                        && lease.fault != null
                        && !outlastsFault(job, lease)
                        && grid.nowS() >= grid.outages().endS(lease.faultS, MAX_FAULT_S);
    }

    /** A first start that an engine rejects may never work. Work that has begun, or can get other GPUs, waits. */
    private boolean outlastsFault(Job job, Lease lease) {
        return job.hasRun || lease.renewal != null && Accidents.isBroken(lease, grid.nowS());
    }

    private void finish(Job job, JobState state, String message) {
        grid.finish(job, state, message);
        Lease lease = grid.leases.get(job.leaseId);
        if (lease != null && lease.origin == Lease.Origin.JOB && lease.isLive() && lease.jobs.isEmpty()) {
            leases.end(lease, "its job has ended");
        }
    }

    /** Takes an agent's report. Output is still accepted after the job has been cancelled. */
    public JobAck report(Cluster cluster, ReportJob report) {
        byte[] data = Folders.decode("log", report.log());
        Job job = reported(cluster, report).orElse(null);
        if (job == null) {
            return new JobAck(report.logOffset() + data.length);
        }
        if (report.logOffset() > job.attemptBytes) {
            if (job.attemptBytes < KEPT_LOG_BYTES || report.logOffset() > MAX_LOG_OFFSET) {
                return new JobAck(job.attemptBytes);
            }
            // The agent has skipped a middle that would not be kept.
            job.logBytes += report.logOffset() - job.attemptBytes;
            job.attemptBytes = report.logOffset();
        }
        jobLogs.append(
                job,
                Arrays.copyOfRange(
                        data, (int) Math.min(data.length, job.attemptBytes - report.logOffset()), data.length));
        String message = report.message().map(Texts::line).orElse(null);
        if (cluster.features.contains(Syncing.RANKS)
                && (report.state() == JobState.RUNNING || report.exitCode().isPresent())) {
            job.startedAttempt = job.attempt;
        }
        boolean isFinal = report.state().isFinal();
        job.loggedAttempt = isFinal ? job.attempt : job.loggedAttempt;

        job.hasRun |= report.state() == JobState.RUNNING;
        if (restarts.onReport(job, report) || retries.onReport(job, report)) {
            if (isFinal && report.exitCode().isEmpty()) {
                failedStarts.onEnded(job);
            }
            return new JobAck(report.logOffset() + data.length);
        }
        job.sealedSecrets = isFinal ? null : job.sealedSecrets;
        if (job.isOpen() && isFinal) {
            job.exitCode = report.exitCode().orElse(null);
            job.failureCause = FailureCause.decode(report.message());
            job.startedS = job.state == JobState.RUNNING ? job.startedS : grid.nowS();
            finish(job, report.state(), message);
            failedStarts.onEnded(job);
            if (job.isCheck && job.exitCode != null) {
                gradeChecks.judge(job);
            }
        } else if (job.isCutShort && report.exitCode().isPresent() && isFinal) {
            // It had ended by itself before its lease did, while its agent was away.
            job.isCutShort = false;
            job.exitCode = report.exitCode().get();
            grid.workloads.setResult(job, report.state(), message);
        } else if (job.isOpen()) {
            grid.workloads.observe(job, report.state(), message);
        }
        return new JobAck(job.attemptBytes);
    }

    /** The job that a report is about; empty if the report no longer matters. */
    private Optional<Job> reported(Cluster cluster, ReportJob report) {
        Optional<Job> found = grid.unclaimed.job(cluster, report.jobId(), report.attempt());
        if (found.isEmpty() && grid.unclaimed.isDiscarded(cluster, report.jobId(), report.attempt())) {
            return found;
        }
        if (found.isPresent() && found.get().recoveredClusterId == cluster.id) {
            // An agent without stamps deletes the log after any answer to a final state.
            boolean isUnstamped = report.jobId() == Stamping.number(report.jobId());
            if (isUnstamped && report.state().isFinal() && report.logOffset() > found.get().attemptBytes) {
                throw GridErrors.WRONG_STATE.because("restart the agent, so that it sends this log from its start");
            }
            return found;
        }
        if (found.filter(job -> job.wish != null && report.attempt() < job.attempt)
                .isPresent()) {
            // It may have been queued again, and have a lease that this cluster never had.
            return Optional.empty();
        }
        return Optional.of(placed(cluster, found, report.jobId()))
                .filter(job -> report.attempt() == job.attempt
                        && grid.leases.find(job.leaseId).orElseThrow().clusterId == cluster.id);
    }

    /** A piece of the folder of a job that the cluster runs. A cluster that the lease has left gets none. */
    public Chunk folder(Cluster cluster, GetFolder request) {
        Job job = placed(cluster, grid.jobs.find(request.jobId()), request.jobId());
        if (grid.leases.find(job.leaseId).orElseThrow().clusterId != cluster.id) {
            throw GridErrors.NOT_FOUND.because("the cluster has no job " + job.id);
        }
        return folders.read(job, request.offset());
    }

    private Job placed(Cluster cluster, Optional<Job> found, long jobId) {
        return found.filter(job -> job.leaseId != 0
                        && grid.leases.find(job.leaseId).orElseThrow().placements.stream()
                                .anyMatch(placement -> placement.clusterId == cluster.id))
                .orElseThrow(() -> GridErrors.NOT_FOUND.because("the cluster has no job " + Stamping.number(jobId)));
    }

    /** Output from an offset on. */
    public Logs logs(Job job, long offset) {
        return jobLogs.read(job, offset);
    }

    /** Deletes old output and folders. */
    public void prune() {
        jobLogs.prune();
        folders.prune();
    }
}
