package org.calx.grid.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.calx.annotation.Internal;
import org.calx.fleet.internal.deadline.DeadlineGuard;
import org.calx.grid.protocol.Work.JobState;

/**
 * A job's deadline, and how far the job has come. It is stored with its job.
 *
 * <p>The job's <em>fallback</em> is a standard lease for all its unsaved work. The job waits on that lease, and leaves it for
 * <em>early runs</em>: spot or standard leases that end before the fallback begins.
 */
@Internal
public final class JobDeadline {
    public long dueS;

    /** The hours of its file. */
    public long workS;

    /** Whether it may wait for spot machines. Otherwise its fallback begins as soon as it can. */
    public boolean mayUseSpot;

    /** Whether the network decides for it in place of the tuned rule. */
    public boolean isLearned;

    /** The most that all its leases may cost. */
    public long budgetMicros;

    /** The most that the leases which it has left can cost. */
    public long spentMicros;

    /** Those leases, oldest first. */
    public List<Long> leftLeaseIds = new ArrayList<>();

    /** 0 until it has one. */
    public long fallbackId;

    /** The work that its checkpoints hold. */
    public long savedS;

    /** When its last checkpoint was counted. */
    public long checkpointS;

    /** Whether its owner has been notified that it may be late. */
    public boolean isAtRisk;

    /** What it does now, for its owner; null until it has a fallback. */
    public String activity;

    /** When to look at it again. */
    public transient long reviewS;

    /** No more rent is requested before then. */
    public transient long retryS;

    /** Whether spot machines were free at the last look, and since when that has been so; 0 before the first look. */
    public transient boolean isSpotFree;

    public transient long spotChangedS;

    /** Since when one of its leases has lacked working machines; 0 if none does. */
    public transient long brokenS;

    /** The seconds that are allowed for a start or a stop. */
    public long startS() {
        return DeadlineGuard.startS(workS);
    }

    /** The seconds of work that are not saved. */
    public long leftS() {
        return Math.max(0, workS - savedS);
    }

    /** The seconds that its fallback needs. */
    public long fallbackS() {
        return DeadlineGuard.fallbackS(leftS(), startS());
    }

    /** From when the work of a job that has started is not saved. */
    public long unsavedFromS(Job job) {
        return Math.max(checkpointS, job.startedS + startS());
    }

    /** Counts a job's work up to now as saved, if it runs and has a deadline. */
    public static void onCheckpoint(Job job, long nowS) {
        JobDeadline deadline = job.deadline;
        if (deadline != null && job.state == JobState.RUNNING) {
            deadline.savedS += Math.max(0, nowS - deadline.unsavedFromS(job));
            deadline.checkpointS = nowS;
            deadline.reviewS = 0;
        }
    }

    /** The leases that a job has left; none if it has no deadline. */
    public static List<Long> leftLeaseIds(Job job) {
        return job.deadline == null ? List.of() : job.deadline.leftLeaseIds;
    }

    /** Records a lease that the job has left, with the most that it can cost. */
    public void onLeft(long leaseId, long maxMicros) {
        leftLeaseIds.add(leaseId);
        spentMicros += maxMicros;
        reviewS = 0;
        retryS = 0;
        brokenS = 0;
    }

    /** The deadline in its job's message. */
    public String describe() {
        return isAtRisk
                ? "it may miss its deadline of " + Instant.ofEpochSecond(dueS)
                : "its deadline is " + Instant.ofEpochSecond(dueS);
    }
}
