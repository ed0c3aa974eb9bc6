package org.calx.grid.job;

import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.ReportJob;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;

/** Starts an instance's job again on its lease when its node has lost it, as in a reboot. */
final class Restarts {
    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    /** A job that is lost this often, each time soon after its start, fails instead. */
    private static final int MAX_QUICK_RESTARTS = 3;

    private static final long QUICK_S = 300;

    private Restarts() {}

    /** @return whether the report says that the job is lost, and it now has a new attempt */
    static boolean restart(Grid grid, Job job, ReportJob report) {
        boolean isLost = job.instanceId != 0
                && job.state == JobState.RUNNING
                && report.state() != JobState.RUNNING
                && report.exitCode().orElse(KILLED) == KILLED;
        if (!isLost) {
            return false;
        }
        job.quickRestarts = grid.nowS() - job.startedS < QUICK_S ? job.quickRestarts + 1 : 0;
        if (job.quickRestarts > MAX_QUICK_RESTARTS) {
            return false;
        }
        job.attempt++;
        job.attemptBytes = 0;
        job.state = JobState.QUEUED;
        job.message = "its processes were lost; it starts again with its disk";
        grid.note(
                grid.leases.get(job.leaseId),
                "its instance starts again: " + report.message().orElse("its processes were lost"));
        return true;
    }
}
