package org.calx.finance.api;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** What a loan still costs. */
public interface Repaying {
    /** One future payment of one draw. */
    record DueInstalment(
            @Field(value = "When it is due.", unit = "s") long dueS,
            @Field("Its interest.") BigDecimal interest,
            @Field("Its principal.") BigDecimal principal) {}

    /** A loan's debt and collateral at one time. */
    record LoanDay(
            @Field(value = "When.", unit = "s") long timeS,

            @Field("The term loan's principal, less the reserve and swept revenue.")
            BigDecimal debt,

            @Field("The value of the working GPUs; absent without a curve.")
            Optional<BigDecimal> collateralValue,

            @Field("The debt divided by that value.") Optional<BigDecimal> ltv) {}

    /** What it takes to end a loan now, and what it costs otherwise. */
    record PayoffQuote(
            @Field(value = "The venue time of this quote; interest runs by the second.", unit = "s")
            long timeS,

            @Field("Principal of the term loan and the hedge line.")
            BigDecimal principal,

            @Field("Unpaid interest up to that time.") BigDecimal interest,

            @Field("The reserve and swept revenue, which count towards them.")
            BigDecimal kept,

            @Field("What `prepay` would take from the borrower's account.")
            BigDecimal payoff,

            @Field("The instalments that are not yet due, earliest first.")
            List<DueInstalment> schedule) {}
}
