package org.calx.provider.agent;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.grid.protocol.Work;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reports the state and output of runs. Also of jobs that have left the plan: their last output often has the result. */
@NullMarked
record RunReports(Jobs jobs, Journal journal, Nodes nodes, Steps steps, Runnable reportUsage) {
    /** The plan is null until the venue has answered. */
    void send(List<Run> runs, Work.@Nullable Plan plan, Set<Long> brokenLeases, long nowS) {
        Set<JobKey> known = new HashSet<>();
        for (Run run : runs) {
            Journal.Attempt attempt = journal.attempts().get(run.job().name());
            known.add(run.job());
            if (attempt != null && !jobs.isRelayed(run.job()) && !nodes.isInDoubt(run.job())) {
                boolean failed = journal.hasFailed(attempt.slots())
                        || brokenLeases.contains(run.job().leaseId());
                send(run, failed, nowS);
            }
        }
        for (Run run : jobs.kept()) {
            if (known.add(run.job())) {
                send(run, false, Long.MAX_VALUE);
            }
        }
        if (plan != null) {
            plan.jobs().forEach(order -> known.add(JobKey.of(order)));
            jobs.retain(known);
        }
    }

    private void send(Run run, boolean onFailedNode, long nowS) {
        steps.attempt("report " + run.job().name(), () -> {
            // A buyer who sees the job end should find it on the bill.
            if (run.hasEnded()) {
                reportUsage.run();
            }
            jobs.relay(run, onFailedNode, nowS);
        });
    }
}
