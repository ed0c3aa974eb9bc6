package org.calx.grid.methods.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renewing;
import org.calx.service.method.Field;

/** The parameters and results of {@code get_costs} and {@code get_monthly_costs}. */
public final class CostApi {
    private CostApi() {}

    /** What runs out. A budget ends a workload, which waits if money or the allowance is short. */
    public enum RunwayLimit {
        BUDGET,
        MONTHLY_BUDGET,
        MONEY,
        ALLOWANCE
    }

    /** How long a renewing workload can go on, if the account's others go on too. */
    public record Runway(
            @Field("The name of the job, instance or service.")
            String workload,

            @Field("Its lease, or that of its oldest replica.")
            long leaseId,

            @Field("What its on-demand machines and its disk cost an hour.")
            BigDecimal perHour,

            @Field(value = "When it reaches its first limit; absent if not within a year.", unit = "s")
            Optional<Long> untilS,

            @Field("Which limit that is.") Optional<RunwayLimit> limit,

            @Field(value = "When cash and card credit run out; absent if they cover all budgets.", unit = "s")
            Optional<Long> moneyUntilS,

            @Field(value = "When its own budget runs out; absent if not within a year.", unit = "s")
            Optional<Long> budgetUntilS) {}

    /** What an account's open leases have cost so far, and how long its workloads can go on. */
    public record Costs(
            @JsonUnwrapped Renewing.Costs costs,

            @Field("Up to 1,000 renewing workloads, those first that end first.")
            Optional<List<Runway>> runways) {}

    /** Names a month. */
    public record GetMonthlyCosts(
            @Field(value = "A month such as 2027-01, as on invoices; by default this one.", max = 7)
            Optional<String> month) {}

    /** What one person's workload was charged for one item. */
    public record CostLine(
            @Field("The name of the instance, service or job, or the number of the lease or contract.")
            String workload,

            @Field(
                    value = "What that is.",
                    values = {"Instance", "Service", "Job", "Contract", "Lease", "Storage"})
            String type,

            @Field("Who started it.") Optional<Integer> userId,

            @Field("Such as `usage`, `storage`, `release_fee`, `correction`, `credit` or `damages`.")
            String item,

            @Field("The GPU model, `CPU` or `disk`.") String model,
            @Field("GPU-hours, core-hours or GB-hours.") BigDecimal hours,
            @Field("With tax; negative for what came back.") BigDecimal amount) {}

    /** One month's sum. */
    public record CostMonth(
            @Field("Such as 2027-01.") String month,
            @Field("With tax.") BigDecimal amount) {}

    /** An account's costs of compute, whether cash or card credit has paid them. */
    public record MonthlyCosts(
            @Field("The month of the lines.") String month,
            @Field("Of all amounts.") String currency,
            @Field("The sum of the lines.") BigDecimal total,
            @Field("By workload, person and item.") List<CostLine> lines,

            @Field("This month and the eleven before it, newest first.")
            List<CostMonth> months) {}
}
