package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.gateway.contract.AccountTypes.AccountSummary;
import org.calx.gateway.contract.FundsTypes.SettlementCurrency;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.OrderEntryTypes.Size;
import org.calx.service.method.Field;

/** Clearing members, give-ups, exercise, default management and delivery. */
final class ClearingTypes {
    private ClearingTypes() {}

    record Subaccount(
            @Field("The account's id.") int id,
            @Field("Its name.") String username,

            @Field(
                    value = "`subaccount` for a clearing member's client or house account.",
                    values = {"main", "subaccount"})
            String type,

            @Field("Its clearing member.") Optional<Integer> memberId,
            @Field("How its money is held.") Optional<String> segregation,

            @Field(value = "The most that its member may take as fees in a day.", unit = Units.MONEY)
            Optional<BigDecimal> dailyFeeLimit,

            @Field("Balances by lower-case currency.") Map<String, AccountSummary> portfolio) {}

    record TransferRequest(
            @JsonUnwrapped SettlementCurrency settlementCurrency,

            @Field(value = "Amount, with at most six decimals.", unit = Units.MONEY)
            BigDecimal amount,

            @Field("The receiving account.") int destination,

            @Field("The paying account; by default the caller's.")
            Optional<Integer> source,

            @Field(
                    value = "What it is for, which decides whether client money may move.",
                    byDefault = "other",
                    values = {"fees", "margin", "settlement", "other"})
            String purpose,

            @Field(value = FundsTypes.REQUEST_ID, min = 1, max = 64)
            Optional<String> requestId) {}

    record TransferReceipt(
            @Field("Currency.") String currency,
            @Field(value = "Amount.", unit = Units.MONEY) BigDecimal amount,
            @Field("Always `subaccount`.") String type,
            @Field("Always `confirmed`.") String state) {}

    record GiveUpRequest(
            @JsonUnwrapped ByInstrument byInstrument,
            @JsonUnwrapped Size size,
            @Field("The account that is to take the lots.") int destination,

            @Field(value = FundsTypes.REQUEST_ID, min = 1, max = 64)
            Optional<String> requestId) {}

    record GiveUpId(@Field("The offer's id.") long giveUpId) {}

    record TakeUpRequest(
            @JsonUnwrapped GiveUpId giveUpId,

            @Field(value = "False declines the offer, or withdraws it.", byDefault = "true")
            boolean accepted) {}

    record GiveUp(
            @JsonUnwrapped GiveUpId giveUpId,
            @Field("Instrument.") String instrumentName,
            @Field("The offering account.") int source,
            @Field("The account that is to take the lots.") int destination,

            @Field(
                    value = "The taker's side.",
                    values = {"buy", "sell"})
            String direction,

            @Field(value = "Size.", unit = Units.LOTS) long amount,

            @Field(value = "The price at which the lots move.", unit = Units.PRICE)
            BigDecimal price) {}

    record ExerciseRequest(
            @JsonUnwrapped ByInstrument byInstrument,
            @JsonUnwrapped Size size,

            @Field(value = FundsTypes.REQUEST_ID, min = 1, max = 64)
            Optional<String> requestId) {}

    record InstructionRequest(
            @JsonUnwrapped ByInstrument byInstrument,

            @Field(
                    value = "How much to exercise. Leave it out to return to automatic exercise.",
                    unit = Units.LOTS,
                    min = 0)
            Optional<Long> amount) {}

    record ExerciseInstruction(
            @Field("The option.") String instrumentName,

            @Field(value = "How much is exercised at expiry.", unit = Units.LOTS)
            long amount) {}

    record GuaranteeLimit(
            @Field(value = "The account whose stress margin is guaranteed.", min = 1)
            int beneficiary,

            @Field("The currency.") String currency,

            @Field(value = "The limit, at least 100; 0 ends the guarantee.", unit = Units.MONEY, min = 0)
            BigDecimal amount) {}

    record MarginGuarantee(
            @Field("`member`, `bank`, or `line` for a line from the house's capital.")
            String kind,

            @Field("The guarantor's account; 0 for a line.") int guarantor,

            @Field("The account whose stress margin is guaranteed.")
            int beneficiary,

            @Field("The currency.") String currency,

            @Field(value = "What can still be drawn.", unit = Units.MONEY)
            BigDecimal amount) {}

    record Allowance(
            @Field(value = "The service's id, which the service publishes.", min = 1)
            int agentId,

            @Field("The currency.") String currency,

            @Field(value = "How much more it may hold; 0 revokes.", unit = Units.MONEY, min = 0)
            BigDecimal amount) {}

    record Hold(
            @Field("The service's id.") int agentId,
            @Field("The currency.") String currency,

            @Field(value = "How much more it may hold.", unit = Units.MONEY)
            BigDecimal allowance,

            @Field(value = "What it holds now.", unit = Units.MONEY)
            BigDecimal held) {}

    record Backstop(
            @Field("The product's code.") String product,

            @Field(value = "How much the account takes.", unit = Units.LOTS, min = 0)
            long amount,

            @Field(
                    value = "Its discount on the mark, with at most four decimals.",
                    unit = Units.FRACTION,
                    min = 0,
                    max = 1)
            BigDecimal discount) {}

    record Delivery(
            @Field("The delivery's id.") long deliveryId,
            @Field("The forward.") String instrumentName,
            @Field("The buyer's account.") int buyer,
            @Field("The seller's account.") int seller,
            @Field("GPUs to deliver each hour.") long gpus,
            @Field(value = "Price.", unit = Units.PRICE) BigDecimal price,
            @Field("Hours metered so far.") long meteredHours,

            @Field(value = "Delivered so far.", unit = Units.GPU_HOURS)
            long delivered,

            @JsonProperty("short") @Field(value = "Missed and not yet made up.", unit = Units.GPU_HOURS)
            long shortfall,

            @Field(value = "Missed and settled in cash.", unit = Units.GPU_HOURS)
            long settledInCash,

            @Field(value = "Payment and bonds still held.", unit = Units.MONEY)
            BigDecimal escrow,

            @Field("State.") String state) {}

    record PortfolioBid(
            @Field("The auction's id.") long auctionId,

            @Field(value = "What the account pays for all positions; negative if it is to be paid.", unit = Units.MONEY)
            BigDecimal amount) {}

    record PortfolioAuction(
            @Field("The auction's id.") long auctionId,
            @Field("Currency of bids.") String currency,

            @Field(value = "When bidding ends.", unit = Units.TIMESTAMP)
            long endsTimestamp,

            @Field("`running`, `sold`, `unsold` or `cancelled`.")
            String state,

            @Field("While it runs: the portfolio.") Optional<List<AuctionedPosition>> positions,

            @Field(value = "Afterwards: the account's own bid.", unit = Units.MONEY)
            Optional<BigDecimal> bid,

            @Field("Afterwards: the result of that bid.") Optional<String> outcome,

            @Field(value = "Afterwards: the winning bid.", unit = Units.MONEY)
            Optional<BigDecimal> soldFor) {}

    record AuctionedPosition(
            @Field("Instrument.") String instrumentName,

            @Field(value = "Position; negative if short.", unit = Units.LOTS)
            long size,

            @Field(value = "Valuation price.", unit = Units.PRICE)
            BigDecimal markPrice) {}
}
