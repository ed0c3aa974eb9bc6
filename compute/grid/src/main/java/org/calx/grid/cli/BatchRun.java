package org.calx.grid.cli;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Quote;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.RunTask;
import org.calx.grid.api.Tasks.TaskPlan;
import org.calx.grid.api.internal.Batching.Batch;
import org.calx.grid.api.internal.Batching.BatchPlan;
import org.calx.grid.api.internal.Batching.RunBatch;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;

/**
 * A batch that the venue has planned.
 *
 * @param isOlderVenue whether it is of a release that runs only single jobs
 */
record BatchRun(BuyerClient client, Batch batch, BatchPlan plan, boolean isOlderVenue) {
    static BatchRun plan(BuyerClient client, Path file, Batch batch) {
        try {
            return planAnywhere(client, batch);
        } catch (RpcException e) {
            throw e.reasonFor("file")
                    .<RuntimeException>map(reason -> JobFile.wrong(file, reason, e))
                    .orElse(e);
        }
    }

    private static BatchRun planAnywhere(BuyerClient client, Batch batch) {
        try {
            return new BatchRun(client, batch, client.call("plan_batch", batch, BatchPlan.class), false);
        } catch (RpcException e) {
            if (!e.isUnknownMethod()
                    || batch.array().isPresent()
                    || batch.rerunFailed().isPresent()
                    || batch.mayWait()
                    || batch.maxPrice().isPresent()) {
                throw e;
            }
            TaskPlan plan = client.call("plan_job", batch.task(), TaskPlan.class);
            return new BatchRun(
                    client,
                    batch,
                    new BatchPlan(plan, List.of(), 1, Optional.empty(), Optional.empty(), false, List.of()),
                    true);
        }
    }

    /** The most that all jobs can cost; empty on a lease. */
    Optional<BigDecimal> total() {
        return plan.budget().or(plan::maxTotal).map(each -> each.multiply(BigDecimal.valueOf(plan.jobs())));
    }

    /** What the buyer of jobs that wait agrees to; empty on a lease. */
    Optional<String> describe() {
        return plan.budget().or(plan::maxTotal).map(each -> {
            Demand demand = plan.plan().demand().orElseThrow();
            return "%d %s of %d x %s, %s tier, %s%nBilled while they run, at most %s each and %s %s in all"
                    .formatted(
                            plan.jobs(),
                            plan.jobs() == 1 ? "job" : "jobs",
                            demand.gpus(),
                            Terminal.text(demand.model()),
                            Terminal.text(demand.tier()),
                            plan.budget().isPresent()
                                    ? "renewed by the hour"
                                    : "for at most "
                                            + demand.hours()
                                                    .stripTrailingZeros()
                                                    .toPlainString() + " hours",
                            Terminal.text(each),
                            Terminal.text(total()),
                            client.info().currency());
        });
    }

    /** @return the first job */
    JobView submit(Optional<String> archive, Optional<String> zip) {
        String requestId = UUID.randomUUID().toString();
        return isOlderVenue
                ? client.call(
                        "run_job",
                        new RunTask(requestId, batch.task(), plan.plan().quote().map(Quote::price), archive, zip),
                        JobView.class)
                : client.call(
                        "run_batch",
                        new RunBatch(
                                requestId,
                                new Batch(
                                        batch.task(),
                                        batch.array(),
                                        batch.mayWait(),
                                        batch.maxPrice(),
                                        plan.budget(),
                                        batch.rerunFailed()),
                                plan.maxTotal(),
                                archive,
                                zip),
                        JobView.class);
    }
}
