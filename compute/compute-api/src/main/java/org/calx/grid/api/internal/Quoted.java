package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.calx.grid.api.Hedging;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.Renewing;
import org.calx.grid.api.Renting;
import org.calx.grid.api.Tasks;
import org.calx.service.method.Field;

/** Quotes with the venue's commission and the whole price. The records keep the names of those that they extend, which the SDKs use. */
public final class Quoted {
    /** No sale takes the GPUs of a running standard or guaranteed workload with less notice. */
    public static final int NOTICE_DAYS = 3;

    private static final String NOTICE = "The days of notice before a later sale can interrupt it, unless it is spot.";

    /** For the reference pages. */
    public static final Optional<BigDecimal> EXAMPLE_PERCENT = Optional.of(new BigDecimal("2.50"));

    private static final String COMMISSION =
            "The venue's share of the price, which the seller pays; absent if it takes none.";

    private static final String OWN_HOURS = "The account's idle hours that it uses first; absent if none fit.";

    private static final String WHOLE_PRICE =
            "With tax, storage and the cost of leaving; absent if the caller buys nothing.";

    private Quoted() {}

    /** Hours that the account has already, and that a workload would use first. The quote's prices apply only beyond them. */
    public record OwnHours(
            @Field("The leases that have them.") List<Long> leaseIds,

            @Field("How many of the workload's GPUs or cores they cover at its start.")
            int gpus,

            @Field(value = "Until when they do.", unit = "seconds")
            long untilS,

            @Field("What is held at the start for the machines that they do not cover.")
            BigDecimal held,

            @Field("Whether the workload can go on with on-demand hours afterwards, at the quote's price.")
            boolean fallsBack) {
        /** A sentence for the buyer. */
        public String describe() {
            return "it first uses your idle hours, at no further cost: %d of lease %s until %s, so %s is held for its machines; %s"
                    .formatted(
                            gpus,
                            leaseIds.stream().map(String::valueOf).collect(Collectors.joining(" and ")),
                            Instant.ofEpochSecond(untilS),
                            held.toPlainString(),
                            fallsBack ? "the quoted price applies only beyond them" : "it ends with them");
        }
    }

    /** The best match for a demand. Nothing is reserved. */
    public record Quote(
            @JsonUnwrapped Renting.Quote quote,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,

            @Field("What giving up all these hours costs, unless their price falls by more; absent for spot.")
            Optional<BigDecimal> releaseFee,

            @Field("True if they are on the node of the caller's running workload, which will use them.")
            Optional<Boolean> forWorkload,

            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {
        /** Before it is priced for its buyer. */
        public Quote(
                Renting.Quote quote,
                Optional<BigDecimal> commissionPercent,
                Optional<BigDecimal> releaseFee,
                Optional<Boolean> forWorkload) {
            this(quote, commissionPercent, releaseFee, forWorkload, Optional.empty());
        }

        /** The same with its whole price. */
        public Quote with(WholePrice price) {
            return new Quote(quote, commissionPercent, releaseFee, forWorkload, Optional.of(price));
        }

        /** For the reference pages. */
        public static Quote example(Renting.Quote quote) {
            return new Quote(quote, EXAMPLE_PERCENT, Optional.of(new BigDecimal("48.00")), Optional.empty());
        }
    }

    /** How a job file's lease would renew. */
    public record RenewalPlan(
            @JsonUnwrapped Renewing.RenewalPlan plan,
            @Field(NOTICE) Optional<Integer> noticeDays,
            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {}

    /** What running a task takes. */
    public record TaskPlan(
            @JsonUnwrapped Tasks.TaskPlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,
            @Field(OWN_HOURS) Optional<OwnHours> ownHours,
            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {}

    /** What running a batch takes. */
    public record BatchPlan(
            @JsonUnwrapped Batching.BatchPlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,
            @Field(OWN_HOURS) Optional<OwnHours> ownHours,
            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {}

    /** What serving a file takes. */
    public record ServicePlan(
            @JsonUnwrapped Serving.ServicePlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,
            @Field(OWN_HOURS) Optional<OwnHours> ownHours,
            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {}

    /** What starting an instance costs. */
    public record InstanceQuote(
            @JsonUnwrapped Instancing.InstanceQuote quote,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,
            @Field(OWN_HOURS) Optional<OwnHours> ownHours,
            @Field(NOTICE) Optional<Integer> noticeDays,

            @Field(value = "From when its GPUs are already sold, so that it will have to wait.", unit = "seconds")
            Optional<Long> soldFromS,

            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {
        /** Before it is priced for its buyer. */
        public InstanceQuote(
                Instancing.InstanceQuote quote,
                Optional<BigDecimal> commissionPercent,
                Optional<OwnHours> ownHours,
                Optional<Integer> noticeDays,
                Optional<Long> soldFromS) {
            this(quote, commissionPercent, ownHours, noticeDays, soldFromS, Optional.empty());
        }

        /** The same with its whole price. */
        public InstanceQuote with(WholePrice price) {
            return new InstanceQuote(quote, commissionPercent, ownHours, noticeDays, soldFromS, Optional.of(price));
        }
    }

    /** What a conversion comes to. */
    public record ConversionSum(
            @JsonUnwrapped Hedging.ConversionSum sum,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent,
            @Field(WHOLE_PRICE) Optional<WholePrice> wholePrice) {}
}
