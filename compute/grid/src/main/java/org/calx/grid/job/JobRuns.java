package org.calx.grid.job;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.internal.Batching.GetJobRuns;
import org.calx.grid.api.internal.Batching.JobRun;
import org.calx.grid.api.internal.Batching.JobRunPage;
import org.calx.grid.money.Accruals;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.JobDeadline;
import org.calx.grid.state.Lease;

/** The time and the cost of each job, and the jobs of an array. */
public record JobRuns(Grid grid) {

    /** A page of an account's jobs. */
    public JobRunPage page(int accountId, GetJobRuns request) {
        Paging paging = request.paging();
        List<Job> found = request.arrayId()
                .map(id -> array(accountId, id).reversed().stream()
                        .filter(job -> job.id < paging.below())
                        .limit(paging.count())
                        .toList())
                .orElseGet(() -> grid.jobs.ofOwner(accountId, paging));
        return new JobRunPage(found.stream().map(this::view).toList(), paging.after(found, job -> job.id));
    }

    /** The jobs of an array, which have consecutive numbers. */
    public List<Job> array(int accountId, long arrayId) {
        Job first = grid.jobs.owned(accountId, arrayId);
        if (first.arrayId != arrayId) {
            throw GridErrors.NOT_FOUND.because(
                    "job " + arrayId + (first.arrayId == 0 ? " is not in an array" : " is in array " + first.arrayId));
        }
        return LongStream.range(arrayId, arrayId + first.arraySize)
                .mapToObj(id -> grid.jobs.owned(accountId, id))
                .toList();
    }

    /** The latest runs of an array's jobs that are over without success. There is at least one. */
    List<Job> failures(int accountId, long arrayId) {
        List<Job> failed = array(accountId, arrayId).stream()
                .map(grid.ownership::requireEntry)
                .map(this::latestRun)
                .filter(job -> !job.isOpen() && job.state != JobState.SUCCEEDED)
                .toList();
        if (failed.isEmpty()) {
            throw GridErrors.WRONG_STATE.because(
                    "array " + arrayId + " has no failed or cancelled job left to run again");
        }
        return failed;
    }

    /** Points each failed job to the new job at the same index. */
    void linkReruns(List<Job> failed, List<Job> reruns) {
        for (int i = 0; i < failed.size(); i++) {
            failed.get(i).rerunId = reruns.get(i).id;
        }
    }

    private Job latestRun(Job job) {
        Job latest = job;
        while (latest.rerunId != 0) {
            latest = grid.jobs.require(latest.rerunId);
        }
        return latest;
    }

    private JobRun view(Job job) {
        boolean hasRun = job.state == JobState.RUNNING || job.exitCode != null || job.startedAttempt == job.attempt;
        long runS = !hasRun || job.startedS == 0
                ? 0
                : Math.max(0, (job.state == JobState.RUNNING ? grid.nowS() : job.endedS) - job.startedS);
        long micros = 0;
        Lease lease = grid.leases.find(job.leaseId).orElse(null);
        if (lease != null && lease.origin == Lease.Origin.JOB) {
            runS = lease.usedUnitS(lease.startS, lease.endS) / Math.max(1, lease.units);
            micros = lease.billedMicros + Accruals.micros(lease);
        } else if (lease != null && runS > 0) {
            micros = lease.valueMicros(job.startedS, job.startedS + runS);
            micros = job.units == 0 ? micros : Math.ceilDiv(micros * job.units, lease.units);
        }
        for (long id : JobDeadline.leftLeaseIds(job)) {
            Lease left = grid.leases.find(id).orElseThrow();
            runS += left.usedUnitS(left.startS, left.endS) / left.units;
            micros += left.billedMicros + Accruals.micros(left);
        }
        return new JobRun(
                job.view(),
                Optional.of(job.arrayId).filter(id -> id != 0),
                job.variables,
                Optional.of(job.startedS).filter(startedS -> hasRun && startedS > 0),
                runS,
                Amounts.decimal(micros + job.earlierMicros),
                job.arrayId == 0
                        ? Optional.empty()
                        : Optional.of(JobArray.Position.of(job).index()),
                Optional.of(latestRun(job).id).filter(id -> id != job.id));
    }
}
