package org.calx.grid.market;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.api.Charts.LeaseUsage;
import org.calx.grid.api.JobLoads.JobLoad;
import org.calx.grid.api.JobLoads.JobLoadPoint;
import org.calx.grid.api.JobLoads.JobUsage;
import org.calx.grid.api.JobLoads.ReportedLoad;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.jspecify.annotations.NullMarked;

/** Samples what agents report of their running jobs. The step grows with an attempt's age, as that of {@link UsageHistory} does. */
@Internal
@NullMarked
public final class JobUsageHistory {
    private static final int UNKNOWN = -1;

    /** A longer gap after a step is a wait between two attempts, which no point stands for. */
    private static final long MAX_DELAY_S = 60;

    private final Transactions transactions;
    private final GridClock clock;
    private final Table<Job> jobs;
    private final Table<Lease> leases;
    private final Map<Long, JobLoad> latest = new TreeMap<>();
    private final Map<Long, Long> dueS = new TreeMap<>();

    JobUsageHistory(Transactions transactions, GridClock clock, Table<Job> jobs, Table<Lease> leases) {
        this.transactions = transactions;
        this.clock = clock;
        this.jobs = jobs;
        this.leases = leases;
    }

    /** Takes a cluster's report, except for jobs that do not run there. Needs a transaction. */
    public void onReport(long clusterId, List<ReportedLoad> loads) {
        long nowS = clock.nowS();
        for (ReportedLoad report : loads) {
            Job job = jobs.get(report.jobId());
            Lease lease = job == null ? null : leases.get(job.leaseId);
            if (job == null || job.state != JobState.RUNNING || lease == null || lease.clusterId != clusterId) {
                continue;
            }
            latest.put(job.id, report.load());
            if (dueS.getOrDefault(job.id, 0L) <= nowS) {
                dueS.put(job.id, nowS + UsageHistory.stepS(nowS - job.startedS));
                Stream<Integer> readings = report.load().readings().stream().map(each -> each.orElse(UNKNOWN));
                transactions
                        .sql()
                        .update(
                                "INSERT INTO job_sample VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                                Stream.concat(Stream.of(job.id, nowS), readings).toArray());
            }
        }
    }

    /** Deletes older samples, and forgets the jobs that are over. Needs a transaction. */
    void prune(long keptFromS) {
        transactions.sql().update("DELETE FROM job_sample WHERE time_s < ?", keptFromS);
        latest.keySet().removeIf(jobId -> jobs.get(jobId) == null);
        dueS.keySet().retainAll(latest.keySet());
    }

    /**
     * Returns a job's samples. Needs a transaction.
     *
     * @param nodes the readings of its lease's GPUs, which stand in if its agent reports no jobs
     */
    JobUsage of(Job job, JobView view, LeaseUsage nodes) {
        List<JobLoadPoint> own = stored(job.id);
        List<JobLoadPoint> samples = own.isEmpty() ? during(job, nodes) : own;
        JobLoad last = latest.getOrDefault(
                job.id,
                samples.isEmpty()
                        ? load(_ -> Optional.empty())
                        : samples.getLast().load());
        return new JobUsage(
                view,
                nodes.simulated(),
                own.isEmpty() && !samples.isEmpty(),
                last,
                load(reading -> mean(samples, reading)),
                load(reading -> Stream.concat(Stream.of(last), samples.stream().map(JobLoadPoint::load))
                        .flatMap(each -> each.readings().get(reading).stream())
                        .max(Integer::compare)),
                samples);
    }

    private List<JobLoadPoint> stored(long jobId) {
        return transactions
                .sql()
                .query(
                        "SELECT gpu, gpu_memory, watts, cpu, memory_mib, time_s FROM job_sample WHERE job = ? ORDER BY time_s",
                        row -> {
                            List<Optional<Integer>> readings = new ArrayList<>();
                            for (int column = 1; column <= JobLoad.READINGS; column++) {
                                readings.add(Optional.of(row.getInt(column)).filter(value -> value != UNKNOWN));
                            }
                            return new JobLoadPoint(row.getLong("time_s"), JobLoad.of(readings));
                        },
                        jobId);
    }

    private static List<JobLoadPoint> during(Job job, LeaseUsage nodes) {
        long endS = job.endedS == 0 ? Long.MAX_VALUE : job.endedS;
        return nodes.points().stream()
                .filter(at -> job.startedS != 0 && job.startedS <= at.timeS() && at.timeS() < endS)
                .map(at -> new JobLoadPoint(
                        at.timeS(),
                        new JobLoad(
                                at.utilisationPercent(),
                                at.memoryPercent(),
                                at.powerW(),
                                Optional.empty(),
                                Optional.empty())))
                .toList();
    }

    private static Optional<Integer> mean(List<JobLoadPoint> samples, int reading) {
        long sum = 0;
        long knownS = 0;
        for (int at = 0; at < samples.size(); at++) {
            long timeS = samples.get(at).timeS();
            long stepS = UsageHistory.stepS(timeS - samples.getFirst().timeS());
            long spanS = at + 1 == samples.size()
                    ? stepS
                    : Math.min(samples.get(at + 1).timeS() - timeS, stepS + MAX_DELAY_S);
            Optional<Integer> value = samples.get(at).load().readings().get(reading);
            sum += value.orElse(0) * spanS;
            knownS += value.isPresent() ? spanS : 0;
        }
        return knownS == 0 ? Optional.empty() : Optional.of((int) Math.round((double) sum / knownS));
    }

    private static JobLoad load(IntFunction<Optional<Integer>> reading) {
        return JobLoad.of(IntStream.range(0, JobLoad.READINGS).mapToObj(reading).toList());
    }
}
