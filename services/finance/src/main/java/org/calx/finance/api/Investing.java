package org.calx.finance.api;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.calx.service.method.Field;

/** Pools, funds and their units. */
public interface Investing {

    /** One class of a pool. */
    record Tranche(
            @Field(value = "Its share of the pool.", min = 0, max = 1)
            BigDecimal share,

            @Field(value = "Its yearly coupon.", min = 0, max = 1)
            BigDecimal rate) {}

    /** The classes, fee and triggers of a waterfall. */
    record PoolTerms(
            @Field(value = "The classes A, B, ..., senior first. The last also gets what is left.", min = 1, max = 8)
            List<Tranche> tranches,

            @Field(value = "The sponsor's yearly fee on the performing loans.", min = 0, max = 1, byDefault = "0")
            BigDecimal fee,

            @Field(
                    value = "The share of losses above which principal is paid by seniority, not pro rata.",
                    min = 0,
                    max = 1,
                    byDefault = "0")
            BigDecimal sequentialLoss,

            @Field(
                    value = "The share of losses above which the pool is enforced.",
                    min = 0,
                    max = 1,
                    byDefault = "0.15")
            BigDecimal enforcementLoss) {}

    /** Securitises loans. */
    record CreatePool(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "Performing loans of the caller that can no longer be drawn.", min = 1, max = 200)
            List<Long> loanIds,

            @Field("The structure.") PoolTerms terms)
            implements Request {}

    /** The order in which a waterfall pays. It never goes back. */
    enum Regime {
        PRO_RATA,
        SEQUENTIAL,
        ENFORCED
    }

    /** One class's month. */
    record ClassReport(
            @Field("The symbol of its units.") String symbol,
            @Field("Interest paid.") BigDecimal interest,
            @Field("Principal paid.") BigDecimal principal,
            @Field("What was left after all classes.") BigDecimal residual,

            @Field("Its principal afterwards; in the last report, its loss.")
            BigDecimal balance,

            @Field("Interest that is due and unpaid.") BigDecimal interestArrears,

            @Field("The simulated loss as a share of the balance.")
            BigDecimal expectedLoss) {}

    /** An investor report. */
    record PoolReport(
            @Field("The pool's month; 0 at its creation.") int month,
            @Field("The order of payments.") Regime regime,
            @Field("What the loans have paid in the month.") BigDecimal collected,
            @Field("The sponsor's fee.") BigDecimal fee,

            @Field("The principal of the loans that are not in default.")
            BigDecimal performing,

            @Field("Their arrears.") BigDecimal arrears,
            @Field("Principal in default or written off.") BigDecimal losses,
            @Field("The classes, senior first.") List<ClassReport> classes) {}

    /** A pool with its latest report. */
    record PoolView(
            @Field("Its number.") long id,
            @Field("The sponsor's account.") int sponsor,
            @Field("Its loans.") List<Long> loanIds,
            @Field("The structure.") PoolTerms terms,
            @Field("Whether it has paid for the last time.") boolean ended,
            @Field("The latest investor report.") PoolReport report) {}

    /** A fund after one settlement. */
    record FundDay(
            @Field("The business date.") LocalDate date,
            @Field("The net asset value of a unit.") BigDecimal nav,

            @Field("What a unit would be worth without costs and with exact daily resets.")
            BigDecimal benchmark) {}

    /** A fund's terms, futures and record. */
    record FundView(
            @Field("Its number.") long id,
            @Field("The symbol of its units.") String symbol,

            @Field("The product whose month futures it holds.")
            String product,

            @Field("The multiple of each day's return.") int leverage,
            @Field("The yearly fee.") BigDecimal fee,

            @Field("The share of each creation and redemption that stays in the fund, up to that share of its assets.")
            BigDecimal dealingFee,

            @Field("The net asset value of a unit at the last settlement.")
            BigDecimal nav,

            @Field("Units issued.") long units,

            @Field("Its return less the benchmark's since the launch.")
            BigDecimal trackingDifference,

            @Field(value = "Its futures now.", unit = "lots")
            Map<String, Long> positions,

            @Field("The last 400 settlements.") List<FundDay> history) {}

    /** An order for new units. */
    record CreateUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The fund.", min = 1, max = 30) String symbol,

            @Field(value = "What to invest. What buys no whole unit is returned.", min = 1, max = 1_000_000_000)
            BigDecimal amount)
            implements Request {}

    /** An order to cash in units. */
    record RedeemUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The fund.", min = 1, max = 30) String symbol,
            @Field(value = "Units to redeem.", min = 1) long units)
            implements Request {}

    /** An account's stake in a fund or tranche. */
    record Holding(
            @Field("The fund or tranche.") String symbol,
            @Field("Units held.") long units,

            @Field("Those of them that wait for redemption.")
            long redeeming,

            @Field("Cash that waits for the next settlement.")
            BigDecimal investing,

            @Field("What the fund still owes for redeemed units.")
            BigDecimal owed) {}

    /** Offers units to other accounts. */
    record OfferUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The fund or tranche.", min = 1, max = 30)
            String symbol,

            @Field(value = "Units to sell.", min = 1) long units,

            @Field(value = "The price of one.", min = 0, max = 1_000_000)
            BigDecimal price)
            implements Request {}

    /** Takes all or part of an offer. */
    record BuyUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The offer.", min = 1) long id,
            @Field(value = "Units to buy.", min = 1) long units)
            implements Request {}

    /** Units for sale. */
    record OfferView(
            @Field("Its number.") long id,
            @Field("The fund or tranche.") String symbol,
            @Field("The seller's account.") int seller,
            @Field("Units left.") long units,
            @Field("The price of one.") BigDecimal price) {}

    /** Bids for units, and holds their whole price. */
    record BidUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The fund or tranche.", min = 1, max = 30)
            String symbol,

            @Field(value = "Units to buy.", min = 1) long units,

            @Field(value = "The price of one.", min = 0, max = 1_000_000)
            BigDecimal price)
            implements Request {}

    /** Takes all or part of a bid. */
    record SellUnits(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field(value = "The bid.", min = 1) long id,
            @Field(value = "Units to sell.", min = 1) long units)
            implements Request {}

    /** A bid for units. */
    record BidView(
            @Field("Its number.") long id,
            @Field("The fund or tranche.") String symbol,
            @Field("The buyer's account.") int buyer,
            @Field("Units left.") long units,
            @Field("The price of one.") BigDecimal price) {}
}
