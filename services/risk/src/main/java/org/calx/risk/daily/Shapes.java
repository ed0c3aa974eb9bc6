package org.calx.risk.daily;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.model.ProductParameters;
import org.calx.model.Rating;
import org.calx.model.Side;
import org.calx.risk.backtest.TrafficLight;
import org.calx.service.method.Field;

/** The parameters and results of the service's methods. */
interface Shapes {

    /** Decides a proposal. */
    record RiskDecision(
            @Field(value = "The proposed change.", min = 1) long changeId,

            @Field("True starts its notice; false rejects it.")
            boolean approve) {}

    /** Names an alert. */
    record RiskReview(@Field(value = "The alert.", min = 1) long alertId) {}

    /** A company's yearly figures. */
    record RiskStatement(
            @Field(value = "The account.", min = 1) int accountId,

            @Field("Its items, as for `calx supervision credit rate`.")
            Map<String, BigDecimal> statement) {}

    /** A change of a risk parameter. */
    record RiskChange(
            @Field("Its number.") long changeId,
            @Field("What changes.") Change.Kind kind,

            @Field("The product, instrument or currency; empty for a rating.")
            String subject,

            @Field("Whose it is, unless it concerns everybody.")
            Optional<Integer> accountId,

            @Field("The old value: a share, days, lots, money or a rating.")
            String before,

            @Field("The new value.") String after,
            @Field("Why.") String reason,
            @Field("How far it is.") Change.State state,

            @Field(value = "It takes effect after the first settlement from this venue time on.", unit = "ms")
            Optional<Long> due,

            @Field("Who approved or rejected it; only operators see this.")
            Optional<String> decidedBy,

            @Field(
                    "For a scan range that is yet to rise, an estimate of the caller's extra margin; for operators, of all accounts'.")
            Optional<BigDecimal> extraMargin,

            @Field("For operators, how many accounts could not cover that now.")
            Optional<Integer> accountsShort) {}

    /** A product's last run. */
    record RiskProduct(
            @Field("Its code.") String product,
            @Field("The business date.") LocalDate date,

            @Field("The range in force, as a share of the mark.")
            BigDecimal scanRange,

            @Field("The least range.") BigDecimal floor,
            @Field("The GARCH model; 0 without a fit.") BigDecimal garch,
            @Field("The historical model.") BigDecimal historical,

            @Field("The range that models, floor and liquidity ask for.")
            BigDecimal target,

            @Field("The instruments that carry the close-out period of swaps.")
            List<String> swapMonths,

            @Field("The dates in the backtest.") int backtestDays,

            @Field("Those on which the range did not cover the move.")
            int exceptions,

            @Field("The share that it covered.") BigDecimal coverage,
            @Field("The backtest's Basel zone.") TrafficLight.Zone zone,

            @Field(value = "Mean daily volume.", unit = "lots")
            long meanVolume,

            @Field(value = "Open interest in futures.", unit = "lots")
            long openInterest,

            @Field(value = "Above it the concentration add-on applies; 0 before the first.", unit = "lots")
            long volumeThreshold,

            @Field(value = "Above it special margin applies; 0 before the first.", unit = "lots")
            long openInterestThreshold,

            @Field(value = "The date's mean depth, if it was measured.", unit = "lots")
            Optional<Long> depth,

            @Field(value = "That of the dates before; 0 in the first five.", unit = "lots")
            long usualDepth,

            @Field("Whether the date was thin.") boolean thin) {}

    /** A stress scenario. */
    record RiskScenario(
            @Field("Its name.") String name,

            @Field("The two largest members' losses beyond their margin.")
            BigDecimal uncovered,

            @Field("Those members.") List<Integer> accountIds) {}

    /** A member's part of a fund. */
    record RiskContribution(
            @Field("The member.") int accountId,
            @Field("The currency.") String currency,
            @Field("The contribution in force.") BigDecimal required,
            @Field("What it has in the fund.") BigDecimal paid) {}

    /** A currency's default fund. */
    record RiskFund(
            @Field("The currency.") String currency,
            @Field("The business date of the stress test.") LocalDate date,
            @Field("The worst scenario's loss.") BigDecimal uncovered,

            @Field("The largest such loss of the look-back, with the buffer.")
            BigDecimal size,

            @Field("What the fund holds now.") BigDecimal collected,

            @Field("Whether that covers the worst scenario.")
            boolean coversTwo,

            @Field("The worst first.") List<RiskScenario> scenarios,
            @Field("Members' parts.") List<RiskContribution> contributions) {}

    /** An account's rating. */
    record RiskRating(
            @Field("The account.") int accountId,
            @Field("Its rating.") Rating inForce,
            @Field("The model's.") Rating model,
            @Field("What weighs most.") List<String> reasons) {}

    /** What an operator is watched for. */
    enum RiskRule {
        UNUSUAL_HOURS,
        SELF_DEALING,
        MANY_OVERRIDES
    }

    /** An operator's conduct that somebody else should review. */
    record RiskAlert(
            @Field("Its number.") long alertId,
            @Field("The day.") LocalDate date,
            @Field("Whose conduct it is.") String operator,
            @Field("The rule.") RiskRule rule,
            @Field("What happened first on that day.") String text,
            @Field("Who has reviewed it.") Optional<String> reviewedBy) {}

    /** The last runs, and what waits for an operator. */
    record RiskReport(
            @Field("The changes that wait for approval.") List<RiskChange> proposals,
            @Field("The latest 100 others.") List<RiskChange> changes,
            @Field("Each product.") List<RiskProduct> products,
            @Field("Each currency.") List<RiskFund> funds,

            @Field("Up to 100 accounts with a record or a statement, the worst first.")
            List<RiskRating> ratings,

            @Field("Up to 100 alerts on operators, the open ones first.")
            List<RiskAlert> alerts) {}

    /** What stands behind defaults in one currency. */
    record RiskCover(
            @Field("The currency.") String currency,
            @Field("The house's capital in the waterfall.") BigDecimal houseCapital,
            @Field("All contributions to the default fund.") BigDecimal defaultFund,

            @Field("What all accounts together could not pay after the stated stress.")
            BigDecimal uncovered) {}

    /** The prefunded resources. */
    record RiskResources(
            @Field("Each currency that has a product.") List<RiskCover> currencies) {}

    /** One order of a proposed hedge. */
    record HedgeCashOrder(
            @Field("A dated, cash-settled future or an option.")
            String instrumentName,

            @Field("Its side.") Side direction,

            @Field(value = "Its size.", unit = "lots", min = 1, max = ProductParameters.MAX_LOTS)
            long amount,

            @Field("Its limit, by default the mark. It is rounded to a tick against the caller.")
            Optional<BigDecimal> price) {}

    /** A proposed hedge. */
    record HedgeCashRequest(
            @Field("1 to 100 orders in one currency.") List<HedgeCashOrder> orders,

            @Field(
                    value =
                            "Reduce both totals by what your guarantees, lines and offsets save, as `compare_hedges` does.",
                    byDefault = "false")
            boolean net) {}

    /** The parts of a cash figure. */
    record HedgeCashParts(
            @Field("Margin with all add-ons.") BigDecimal margin,
            @Field("The futures' loss.") BigDecimal variation,
            @Field("Premiums paid, less those received.") BigDecimal premium,

            @Field("Trading fees; after the move also settlement fees.")
            BigDecimal fees,

            @Field("An estimate of the contribution, if the account has to make one.")
            BigDecimal defaultFund) {}

    /** The cash that a hedge needs. */
    record HedgeCashNeeds(
            @Field("The currency of all amounts.") String currency,

            @Field("The move either way, as a share of the entry price.")
            BigDecimal move,

            @Field("What an empty account needs for the orders to be accepted.")
            BigDecimal cashNow,

            @Field("What it needs in total to avoid a margin call on any path within the move.")
            BigDecimal cashAfterMove,

            @Field("What this account must still pay in for the orders.")
            BigDecimal depositNow,

            @Field("What it must still pay in for the move, with its other positions moving too.")
            BigDecimal depositAfterMove,

            @Field("The parts of `cash_now`.") HedgeCashParts now,
            @Field("The parts of `cash_after_move`.") HedgeCashParts afterMove) {}

    /** What a member needs to know. */
    record RiskNotices(
            @Field("The changes that are about to take effect.")
            List<RiskChange> announced,

            @Field("Each product's range in force.") Map<String, BigDecimal> scanRanges,

            @Field("The caller's parts of the default funds.")
            List<RiskContribution> contributions) {}
}
