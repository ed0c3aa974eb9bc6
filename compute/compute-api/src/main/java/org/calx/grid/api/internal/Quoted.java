package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.Optional;
import org.calx.grid.api.Hedging;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.Renting;
import org.calx.grid.api.Tasks;
import org.calx.service.method.Field;

/** Quotes with the venue's commission. The records keep the names of those that they extend, which the SDKs use. */
public final class Quoted {
    /** No sale takes the GPUs of a running standard or guaranteed workload with less notice. */
    public static final int NOTICE_DAYS = 3;

    /** For the reference pages. */
    public static final Optional<BigDecimal> EXAMPLE_PERCENT = Optional.of(new BigDecimal("2.50"));

    private static final String COMMISSION =
            "The venue's share of the price, which the seller pays; absent if it takes none.";

    private Quoted() {}

    /** The best match for a demand. Nothing is reserved. */
    public record Quote(
            @JsonUnwrapped Renting.Quote quote,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}

    /** What running a task takes. */
    public record TaskPlan(
            @JsonUnwrapped Tasks.TaskPlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}

    /** What running a batch takes. */
    public record BatchPlan(
            @JsonUnwrapped Batching.BatchPlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}

    /** What serving a file takes. */
    public record ServicePlan(
            @JsonUnwrapped Serving.ServicePlan plan,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}

    /** What starting an instance costs. */
    public record InstanceQuote(
            @JsonUnwrapped Instancing.InstanceQuote quote,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}

    /** What a conversion comes to. */
    public record ConversionSum(
            @JsonUnwrapped Hedging.ConversionSum sum,
            @Field(COMMISSION) Optional<BigDecimal> commissionPercent) {}
}
