package org.calx.grid.cli;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.grid.api.Renewing.LeaseCost;
import org.calx.grid.api.Renewing.PlanRenewal;
import org.calx.grid.api.Renewing.RenewalPlan;
import org.calx.grid.api.Renewing.RenewalTerms;
import org.calx.grid.api.Renewing.SetRenewal;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.Task;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;

/**
 * The renewal of a job's own lease. A client asks for it, so that one of an earlier release never pays more than it has shown.
 *
 * @param terms empty if the lease does not renew
 */
record JobRenewal(BuyerClient client, Optional<RenewalTerms> terms) {
    static JobRenewal plan(BuyerClient client, Task task, Optional<BigDecimal> budget) {
        PlanRenewal request = new PlanRenewal(task, budget);
        Optional<RenewalPlan> plan = budget.isPresent()
                ? Optional.of(client.call("plan_renewal", request, RenewalPlan.class))
                : client.callIfKnown("plan_renewal", request, RenewalPlan.class);
        return new JobRenewal(client, plan.flatMap(RenewalPlan::terms));
    }

    /** What limits the job, and then the name of the quote's total. */
    String describe() {
        return terms.map(found -> InstanceCommands.limit(found, client.info().currency()) + System.lineSeparator()
                        + "Billed while the job runs, once renewed at " + InstanceCommands.renewalPrice(found.price())
                        + "; held now")
                .orElse("Limit: the job ends with these hours" + System.lineSeparator()
                        + "Billed while the job runs, at most");
    }

    /** Lets a job's lease renew, unless it is over already. */
    JobView apply(JobView job) {
        try {
            terms.filter(_ -> job.leaseId() != 0).ifPresent(found -> {
                client.call("set_renewal", new SetRenewal(job.leaseId(), found.budget()), LeaseCost.class);
                client.allow(BigDecimal.ZERO);
            });
        } catch (RpcException e) {
            if (!"wrong_state".equals(e.error())) {
                throw e;
            }
        }
        return job;
    }
}
