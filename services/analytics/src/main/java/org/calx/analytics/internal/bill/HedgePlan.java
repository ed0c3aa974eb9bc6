package org.calx.analytics.internal.bill;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.service.method.Field;

/** The futures that fix the price of a bill's GPUs for the months ahead. */
public record HedgePlan(
        @Field("The bill, by model and month.") List<BilledMonth> usage,
        @Field("One for each model and currency.") List<ModelHedge> hedges,
        @Field("What to buy.") List<PlannedOrder> orders,
        @Field("What was left out or assumed.") List<String> notes,

        @Field("What was taken from each account's bills for each model.")
        List<PlanAssumption> assumptions,

        @Field("The doubts that `answers` has not settled.") List<PlanQuestion> questions) {

    /** The products that it hedges with. */
    public List<String> products() {
        return hedges.stream()
                .flatMap(hedge -> hedge.product().stream())
                .distinct()
                .toList();
    }

    /** The same plan with a venue's warnings among its notes. */
    public HedgePlan withWarnings(List<IndexTracking> tracking) {
        return new HedgePlan(
                usage,
                hedges,
                orders,
                Stream.concat(notes.stream(), tracking.stream().flatMap(each -> each.advice().stream()))
                        .distinct()
                        .toList(),
                assumptions,
                questions);
    }

    /** One model's month in the bill. */
    public record BilledMonth(
            @Field("The GPU model.") String model,
            @Field("Such as `2026-10`.") String month,
            @Field("The bill's currency.") String currency,
            @Field("The GPU-hours used.") BigDecimal hours,
            @Field("Their cost.") BigDecimal cost,
            @Field("The effective price of one.") Optional<BigDecimal> price) {}

    /** How one model is hedged. */
    public record ModelHedge(
            @Field("The GPU model.") String model,
            @Field("The bill's currency.") String currency,
            @Field("The product whose futures hedge it.") Optional<String> product,

            @Field("The GPUs that are carried forward, with the committed ones.")
            BigDecimal gpus,

            @Field("The effective price of those without a commitment, or of all if there are none.")
            BigDecimal price,

            @Field("Hours of futures for each hour used.") BigDecimal ratio,

            @Field("The monthly price changes behind the ratio; 0 if it is assumed.")
            int observations,

            @Field("The share of the price's variance that the hedge removes.")
            Optional<BigDecimal> explained,

            @Field("One standard deviation of the hedged cost of all planned months.")
            Optional<BigDecimal> basisRisk,

            @Field("What those months cost more if your price rises 10 % and the index does not.")
            BigDecimal basisStress) {}

    /** A purchase of one month's future. */
    public record PlannedOrder(
            @Field("The product.") String product,
            @Field("Such as `2027-03`.") String month,

            @Field("The future; absent if the month is not listed yet.")
            Optional<String> instrumentName,

            @Field("The GPU-hours to hedge.") long hours,

            @Field(value = "Those hours in whole lots.", unit = "lots")
            long lots) {}

    /** The period, currency, price and commitment that were taken for one model of one account. */
    public record PlanAssumption(
            @Field("The GPU model.") String model,
            @Field("The bills' format and payer.") String source,
            @Field("The first day of the period.") LocalDate firstDay,
            @Field("Its last day.") LocalDate lastDay,
            @Field("The days that count in it.") int days,
            @Field("The mean GPUs in use on them.") BigDecimal gpus,

            @Field("Those under a commitment, which are not hedged while it lasts.")
            BigDecimal committedGpus,

            @Field("The last commitment's last day, if it is known.")
            Optional<LocalDate> committedUntil,

            @Field("The bill's currency.") String currency,

            @Field("The price of a GPU-hour in the last three months.")
            Optional<BigDecimal> price,

            @Field("The credits, refunds and corrections that are not in that price.")
            BigDecimal leftOut) {}

    /** A doubt that changes the plan. */
    public record PlanQuestion(
            @Field("The field of `answers` that settles it.")
            String topic,

            @Field("The question.") String text,
            @Field("The answer that the plan has taken.") String taken,
            @Field("The usual answers.") List<String> choices) {}
}
