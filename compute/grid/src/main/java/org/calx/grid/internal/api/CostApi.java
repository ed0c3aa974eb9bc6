package org.calx.grid.internal.api;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** The parameters and results of {@code get_monthly_costs}. */
public final class CostApi {
    private CostApi() {}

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
                    values = {"Instance", "Service", "Job", "Contract", "Lease"})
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
