package org.calx.finance.api;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.service.method.Field;

/** Titles and loans. */
public interface Lending {

    /** The compute market's signed word on an account's GPUs. */
    record RegisterTitles(
            @Field(value = "The text from `private/grid.get_title_statement`.", max = 1_000_000)
            String statement,

            @Field(value = "Its signature.", max = 200) String signature) {}

    /** Gives a title away. */
    record TransferTitle(
            @Field(value = "The title.", min = 1) long titleId,
            @Field(value = "The new owner.", min = 1) int toAccount,

            @Field(value = "A text for the new owner.", max = 100)
            String reference,

            @Field(
                    value =
                            "The caller's id of this request. A repeat of its last one does nothing, even if the title has come back.",
                    min = 1,
                    max = 64)
            Optional<String> requestId) {}

    /** The ownership of one node's GPUs. */
    record TitleView(
            @Field("Its number.") long titleId,
            @Field("The GPU model.") String model,
            @Field("The number of GPUs.") int gpus,
            @Field("Their quality class.") String grade,
            @Field("Their UUIDs.") List<String> uuids,
            @Field("Whether the machines are simulated.") boolean simulated,
            @Field("The loan to which it is pledged.") Optional<Long> loanId,
            @Field("The previous owner.") Optional<Integer> fromAccount,
            @Field("The text of the last transfer.") Optional<String> reference) {}

    /** What a covenant tests. */
    enum Ratio {
        /** Cash for debt service divided by the instalments; must not be below the limit. */
        DSCR,
        /** Net debt divided by the collateral's value; must not be above the limit. */
        LTV,
        /** Lots hedged divided by the lots required; must not be below the limit. */
        HEDGE,
        /** Pledged GPUs that challenges have recently proved, divided by all; must not be below the limit. */
        PROVED
    }

    /** What follows a breach that is not cured in time. */
    enum Consequence {
        TRAP_CASH,
        DEFAULT
    }

    /** A test that the borrower must pass each month. */
    record Covenant(
            @Field("What is tested, after each month of the loan.")
            Ratio ratio,

            @Field(value = "The maximum of `ltv`, or the minimum of the others.", min = 0, max = 100)
            BigDecimal limit,

            @Field(value = "The months over which `dscr` is taken.", min = 1, max = 24, byDefault = "3")
            int windowMonths,

            @Field(
                    value = "The month after which it is first tested; with 0, each draw is followed by a test.",
                    min = 0,
                    max = 120,
                    byDefault = "1")
            int firstMonth,

            @Field(value = "How long a breach may last.", min = 0, max = 365, byDefault = "10")
            int cureDays,

            @Field(value = "What follows an uncured breach.", byDefault = "trap_cash")
            Consequence consequence) {}

    /** What both parties agree to. It never changes. */
    record LoanTerms(
            @Field(value = "The GPU model, which is also the product whose curve values it.", min = 1, max = 30)
            String model,

            @Field(value = "GPUs to pledge; rounded up to whole titles.", min = 1, max = 100_000)
            int gpus,

            @Field(value = "The most that can be drawn.", min = 1, max = 1_000_000_000)
            BigDecimal commitment,

            @Field(value = "The yearly rate, as a fraction.", min = 0, max = 1)
            BigDecimal rate,

            @Field(value = "Equal instalments of each draw.", min = 1, max = 120)
            int months,

            @Field(value = "The cost of a GPU-hour, rented or not.", min = 0, max = 10_000)
            BigDecimal runningCost,

            @Field(value = "How long the GPUs can earn, from the funding.", min = 1, max = 240, byDefault = "48")
            int lifeMonths,

            @Field(value = "How long the borrower may draw.", min = 1, max = 730, byDefault = "90")
            int drawDays,

            @Field(value = "Instalments kept in reserve.", min = 0, max = 12, byDefault = "0")
            int reserveMonths,

            @Field(
                    value = "The share of metered revenue that is swept towards the next instalment.",
                    min = 0,
                    max = 1,
                    byDefault = "0")
            BigDecimal sweepShare,

            @Field(value = "How long arrears may last before default.", min = 0, max = 365, byDefault = "30")
            int graceDays,

            @Field(
                    value = "Futures to be short, or puts to be long, while the whole commitment is outstanding.",
                    unit = "lots",
                    min = 0,
                    max = 10_000_000,
                    byDefault = "0")
            long hedgeLots,

            @Field(
                    value = "A revolving line for the hedge's variation margin.",
                    min = 0,
                    max = 1_000_000_000,
                    byDefault = "0")
            BigDecimal hedgeLine,

            @Field(value = "The tests.", max = 10) List<Covenant> covenants) {}

    /** Offers terms to lenders. */
    record RequestLoan(
            @Field(value = "The caller's id of this request; a repeat changes nothing.", min = 1, max = 64)
            String requestId,

            @Field("What the borrower offers.") LoanTerms terms,

            @Field(value = "The only account that may see and fund it.", min = 1)
            Optional<Integer> lender)
            implements Request {}

    /** The first three are open; the order is relied on. */
    enum LoanState {
        REQUESTED,
        ACTIVE,
        DEFAULTED,
        REPAID,
        FORECLOSED,
        CANCELLED
    }

    /** The outcome of the last test. */
    enum CovenantState {
        UNTESTED,
        MET,
        BREACHED,
        UNCURED,
        WAIVED
    }

    /** A covenant with its last test. */
    record CovenantView(
            @Field("The test.") Covenant covenant,
            @Field("Its outcome.") CovenantState state,
            @Field("The ratio at the last test.") Optional<BigDecimal> value,

            @Field(value = "When the cure period of a breach ends.", unit = "s")
            Optional<Long> cureByS) {}

    /** Drawn equals repaid plus written off plus outstanding. */
    record ClaimView(
            @Field("All that was drawn.") BigDecimal drawn,
            @Field("Principal repaid.") BigDecimal repaid,
            @Field("Principal written off.") BigDecimal writtenOff,
            @Field("Principal still owed.") BigDecimal outstanding,
            @Field("Interest paid.") BigDecimal interestPaid,

            @Field("Interest and principal that are due and unpaid.")
            BigDecimal arrears) {}

    /** The sale of a defaulter's titles. */
    record AuctionView(
            @Field(value = "When it ends.", unit = "s") long endsS,
            @Field("The lowest bid that it accepts now.") BigDecimal minBid,
            @Field("The highest bid.") Optional<BigDecimal> bestBid) {}

    /** A loan as its parties and bidders see it. */
    record LoanView(
            @Field("Its number.") long id,
            @Field("Its state.") LoanState state,
            @Field("The borrower's account.") int borrower,
            @Field("The lender's account.") Optional<Integer> lender,
            @Field("The pool that receives its payments.") Optional<Long> poolId,
            @Field("Its terms.") LoanTerms terms,
            @Field("The pledged GPUs.") int gpus,

            @Field("The quality classes of those that work, while they are pledged.")
            List<String> grades,

            @Field("Whether any of them is simulated.") boolean simulated,

            @Field("The income value of those that work, on the venue's forward curve; absent without a curve.")
            Optional<BigDecimal> collateralValue,

            @Field("What can still be drawn.") BigDecimal undrawn,
            @Field("The term loan.") ClaimView loan,
            @Field("The hedge line.") ClaimView line,
            @Field("The monthly instalments of all draws.") BigDecimal instalment,

            @Field(value = "When the next one is due.", unit = "s")
            Optional<Long> nextDueS,

            @Field("The reserve account.") BigDecimal reserve,
            @Field("Swept revenue.") BigDecimal swept,
            @Field("The covenants.") List<CovenantView> covenants,
            @Field("The auction of its collateral.") Optional<AuctionView> auction) {}
}
