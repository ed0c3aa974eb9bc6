package org.calx.grid.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** What buyers send and see of leases that renew, and of costs that are not billed yet. */
public final class Renewing {
    private Renewing() {}

    /** Lets a lease renew by the hour while it has a job. */
    public record SetRenewal(
            @Field("The lease's number.") long leaseId,

            @Field(value = "The most that the whole lease costs; 0 ends its renewal.", min = 0, max = 1_000_000_000)
            BigDecimal budget) {}

    /** Asks how a job file's lease would renew. */
    public record PlanRenewal(
            @JsonUnwrapped Tasks.Task task,

            @Field(value = "The most that the job costs; a week's rent if absent.", min = 0, max = 1_000_000_000)
            Optional<BigDecimal> budget) {}

    /** How a lease renews. */
    public record RenewalTerms(
            @Field("The price of a renewed GPU-hour or core-hour.")
            BigDecimal price,

            @Field("The most that the whole lease costs.") BigDecimal budget,

            @Field(value = "How long the budget lasts from the lease's start.", unit = "hours")
            BigDecimal hours) {}

    /** The answer to {@link PlanRenewal}. */
    public record RenewalPlan(
            @Field("Absent if the job states its hours or runs on a lease, and has no budget.")
            Optional<RenewalTerms> terms) {}

    /** What the service has yet to hold. */
    public record RenewalAllowance(
            @Field(
                    "What the account's renewing leases and its instances may still hold. Keep the allowance this much above other needs.")
            BigDecimal amount) {}

    /** What a lease has cost so far. */
    public record LeaseCost(
            @Field("The lease's number.") long leaseId,
            @Field("What has been billed, less credits.") BigDecimal billed,

            @Field("The value of the reported usage that is not billed yet.")
            BigDecimal accrued,

            @Field("Present if it renews.") Optional<RenewalTerms> renewal,
            @Field("Why it cannot renew now.") Optional<String> warning) {}

    /** What an account's open leases have cost so far. */
    public record Costs(
            @Field("The value of all reported usage that is not billed yet.")
            BigDecimal accrued,

            @Field("The latest 1,000 leases that are not settled, newest first.")
            List<LeaseCost> leases) {}
}
