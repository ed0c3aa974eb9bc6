package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.OrderTypes.Order;
import org.calx.gateway.contract.OrderTypes.UserTrade;
import org.calx.service.method.Field;

/** Market making, cancel-on-disconnect and the kill switch. */
final class ProtectionTypes {
    private ProtectionTypes() {}

    record ByGroup(
            @Field("The group of orders that are sent with `mmp` in this index.")
            Optional<String> indexName,

            @Field("A named group, across all indices. It takes precedence over `index_name`.")
            Optional<String> mmpGroup) {}

    record MmpLimits(
            @Field(value = "Size that may trade within the interval.", unit = Units.LOTS)
            Optional<Long> quantityLimit,

            @Field("Net delta, in lots, that may trade within the interval.")
            Optional<BigDecimal> deltaLimit,

            @Field(
                    value = "Net vega, over the whole volatility scan range, that may trade within the interval.",
                    unit = Units.MONEY)
            Optional<BigDecimal> vegaLimit,

            @Field("Fills within the interval.") Optional<Long> tradeLimit,

            @Field(value = "Maximum size of one quote.", unit = Units.LOTS)
            Optional<Long> maxQuoteQuantity) {}

    record MmpRequest(
            @JsonUnwrapped ByGroup byGroup,

            @Field(value = "Length of the window; 0 removes the group.", unit = Units.SECONDS)
            long interval,

            @Field(
                    value =
                            "How long the group is frozen once it trips; 0 for until it is reset. Needed unless `interval` is"
                                    + " 0.",
                    unit = Units.SECONDS)
            Optional<Long> frozenTime,

            @JsonUnwrapped MmpLimits mmpLimits) {}

    record MmpConfig(
            @Field("The group's id.") int id,
            @Field("Its index, or `all` for a named group.") String indexName,
            @Field("Its name.") Optional<String> mmpGroup,

            @Field(value = "Length of the window.", unit = Units.SECONDS)
            long interval,

            @Field(value = "How long it is frozen once it trips.", unit = Units.SECONDS)
            long frozenTime,

            @JsonUnwrapped MmpLimits mmpLimits) {}

    record MmpStatus(
            @Field("The group's index, or `all` for a named group.")
            String indexName,

            @Field("Its name.") Optional<String> mmpGroup,

            @Field(value = "End of the freeze; 0 for until it is reset.", unit = Units.TIMESTAMP)
            long frozenUntil) {}

    record MassQuote(
            @Field("The protection group that the quotes belong to.")
            String mmpGroup,

            @Field(value = "The quotes.", max = 100) Optional<List<TwoSidedQuote>> quotes,

            @Field(value = "Return each error instead of their number.", byDefault = "false")
            boolean detailed) {}

    record TwoSidedQuote(
            @JsonUnwrapped ByInstrument byInstrument,
            @Field("Leave it out to keep the current bid.") Optional<QuoteSide> bid,

            @Field("Leave it out to keep the current offer.")
            Optional<QuoteSide> ask) {}

    record QuoteSide(
            @Field(value = "Price; not needed to withdraw.", unit = Units.PRICE)
            Optional<BigDecimal> price,

            @Field(value = "Size; 0 withdraws this side.", unit = Units.LOTS)
            long amount,

            @Field(value = "Must be the same for all sides of a request.", byDefault = "false")
            boolean postOnly) {}

    record MassQuoteResult(
            @Field("The quotes' orders.") List<Order> orders,
            @Field("Trades that they caused.") List<UserTrade> trades,
            @Field("With `detailed`: the rejected sides.") Optional<List<QuoteError>> errors,
            @Field("Without `detailed`: their number.") Optional<Integer> errorsCount) {}

    record QuoteError(
            @Field("Instrument.") Optional<String> instrumentName,

            @Field(
                    value = "The rejected side.",
                    values = {"bid", "ask"})
            String side,

            @Field("Why.") ErrorName error) {}

    record ErrorName(
            @Field("Error code.") int code,
            @Field("Error name.") String message) {}

    record ObligationSummary(
            @Field("The market maker.") String name,
            @Field("The product's code.") String currency,

            @Field(
                    value = "What it must quote.",
                    values = {"future", "option"})
            String kind,

            @Field("Business date.") LocalDate date,

            @Field(value = "Share of the time quoted so far.", unit = Units.FRACTION, nullable = true)
            BigDecimal timeShare,

            @Field(value = "Required share of the time.", unit = Units.FRACTION)
            BigDecimal timeShareOwed,

            @Field(value = "Share of quote requests answered so far.", unit = Units.FRACTION, nullable = true)
            BigDecimal answerShare,

            @Field(value = "Required share of quote requests.", unit = Units.FRACTION)
            BigDecimal answerShareOwed,

            @Field("Whether the obligation is met so far.") boolean kept) {}

    record QuotingObligation(
            @JsonUnwrapped ObligationSummary obligationSummary,

            @Field("Whether this gateway has seen the whole business date.")
            boolean wholeDate,

            @Field(value = "Minimum quote size.", unit = Units.LOTS)
            long minAmount,

            @Field(value = "Maximum bid-offer spread.", unit = Units.PRICE)
            BigDecimal maxSpread,

            @Field(value = "Maximum spread relative to the price.", unit = Units.FRACTION)
            BigDecimal maxSpreadShare,

            @Field(value = "Time allowed to answer a quote request.", unit = Units.MILLISECONDS)
            long answerWithin,

            @Field("The fee tier that meeting it earns.") int feeTier,
            @Field("Quote requests today.") long requests,
            @Field("Those answered.") long answers,

            @Field(value = "Quoting time still needed.", unit = Units.MILLISECONDS, nullable = true)
            Long timeLeft,

            @Field(value = "Answers still needed.", nullable = true)
            Long answersLeft,

            @Field("Each instrument that it covers.") List<QuotedInstrument> instruments) {}

    record QuotedInstrument(
            @Field("Instrument.") String instrumentName,
            @Field("Whether it is quoted now.") boolean quoted,

            @Field(value = "Share of the time quoted so far.", unit = Units.FRACTION, nullable = true)
            BigDecimal timeShare) {}

    record DisconnectScope(
            @Field(
                    value = "This WebSocket, or every connection of the account that signs in later.",
                    byDefault = "connection",
                    values = {"connection", "account"})
            String scope) {}

    record DisconnectRequest(
            @JsonUnwrapped DisconnectScope disconnectScope,

            @Field(
                    value = "How long orders stay after a connection breaks.",
                    unit = Units.MILLISECONDS,
                    byDefault = "0",
                    min = 0,
                    max = 60_000)
            long grace) {}

    record CancelOnDisconnect(
            @Field(
                    value = "What the answer is about.",
                    values = {"connection", "account"})
            String scope,

            @Field("Whether it is on.") boolean enabled,

            @Field("For a connection: the id to resume with.")
            Optional<String> sessionId,

            @Field(value = "For an account: the grace period.", unit = Units.MILLISECONDS)
            Optional<Long> grace) {}

    record BySession(
            @Field("From `private/get_cancel_on_disconnect` on the lost connection.")
            String sessionId) {}

    record CountdownRequest(
            @Field(
                    value = "At least 1,000, or 0 to switch it off.",
                    unit = Units.MILLISECONDS,
                    min = 0,
                    max = 86_400_000)
            long timeout) {}

    record Countdown(
            @Field(value = "When it was set.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(value = "As requested.", unit = Units.MILLISECONDS)
            long timeout,

            @Field(value = "When orders will be cancelled; null if it is off.", unit = Units.TIMESTAMP, nullable = true)
            Long triggerTimestamp) {}

    record KillSwitchRequest(
            @Field("True engages it, false releases it.") boolean pulled) {}

    record KillSwitch(
            @Field("Whether new orders are blocked.") boolean pulled,
            @Field("Whether the account engaged it.") boolean byAccount,
            @Field("Whether the venue engaged it.") boolean byVenue) {}
}
