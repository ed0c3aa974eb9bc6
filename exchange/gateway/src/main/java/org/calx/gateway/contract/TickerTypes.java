package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.Optional;
import org.calx.service.method.Field;

/** Tickers and book summaries. */
final class TickerTypes {
    private TickerTypes() {}

    record PriceEvidence(
            @Field(
                    value = "The rule that made the price.",
                    values = {
                        "trades",
                        "quotes",
                        "bid",
                        "ask",
                        "neighbour",
                        "index",
                        "fixings",
                        "option_model",
                        "legs",
                        "listing",
                        "operator",
                        "unknown"
                    })
            String rule,

            @Field(
                    value = "Positions are not liquidated at a doubtful or stale mark.",
                    values = {"firm", "doubtful", "under_review", "stale", "unknown"})
            String status,

            @Field(value = "Size of the trades or quotes behind it.", unit = Units.LOTS)
            long lots,

            @Field(value = "Venue time of the evidence.", unit = Units.VENUE_TIME, nullable = true)
            Long timestamp,

            @Field(value = "The price that the index implies.", unit = Units.PRICE)
            BigDecimal referencePrice,

            @Field(value = "The `instrument_id` of the contract that it follows.", nullable = true)
            Long follows,

            @Field(value = "The price that waits for review.", unit = Units.PRICE, nullable = true)
            BigDecimal proposedPrice) {}

    record ReferencePrices(
            @Field(value = "Mark price.", unit = Units.PRICE)
            BigDecimal markPrice,

            @Field("The rule and evidence of the mark; absent if it was published without any.")
            Optional<PriceEvidence> markEvidence,

            @Field(value = "Latest index fixing.", unit = Units.PRICE, nullable = true)
            BigDecimal indexPrice,

            @Field(
                    value =
                            "What the prices since the last fixing give; absent if they give the same. Nothing settles on it.",
                    unit = Units.PRICE)
            Optional<BigDecimal> indicativeIndexPrice,

            @Field(value = "Same as `index_price`.", unit = Units.PRICE, nullable = true)
            BigDecimal estimatedDeliveryPrice,

            @Field(value = "Latest daily settlement price.", unit = Units.PRICE, nullable = true)
            BigDecimal settlementPrice,

            @Field("The rule and evidence of the settlement price; absent if it has none.")
            Optional<PriceEvidence> settlementEvidence,

            @Field(value = "Open interest.", unit = Units.LOTS)
            long openInterest,

            @Field(value = "Options only: implied volatility of the mark.", unit = Units.PERCENT, nullable = true)
            Optional<BigDecimal> markIv,

            @Field(value = "Options only: the future's mid price, or its mark.", unit = Units.PRICE)
            Optional<BigDecimal> underlyingPrice,

            @Field("Options only: the name of the future.") Optional<String> underlyingIndex,

            @Field(
                    value = "Options only: the future's mark, at which `mark_iv` gives `mark_price`.",
                    unit = Units.PRICE)
            Optional<BigDecimal> underlyingMarkPrice,

            @Field(
                    value =
                            "Months and options on compute: what fixed days add to the average. Subtract it from forward and strike in Black-76.",
                    unit = Units.PRICE)
            Optional<BigDecimal> fixedPart,

            @Field("Months and options on compute: the time in years that Black-76 takes with `mark_iv`.")
            Optional<BigDecimal> varianceYears,

            @Field(
                    value = "Perpetuals only: the day's funding if the premium stayed as it is.",
                    unit = Units.FRACTION,
                    nullable = true)
            Optional<BigDecimal> currentFunding,

            @JsonProperty("funding_8h")
            @Field(value = "Perpetuals only: the last daily funding.", unit = Units.FRACTION, nullable = true)
            Optional<BigDecimal> funding8h,

            @Field("Statistics of the current business date.")
            BusinessDayStats businessDay) {}

    record BusinessDayStats(
            @Field(value = "First trade.", unit = Units.PRICE, nullable = true)
            BigDecimal open,

            @Field(value = "Highest trade.", unit = Units.PRICE, nullable = true)
            BigDecimal high,

            @Field(value = "Lowest trade.", unit = Units.PRICE, nullable = true)
            BigDecimal low,

            @Field(value = "Last trade against the previous settlement price.", unit = Units.PERCENT, nullable = true)
            BigDecimal priceChange,

            @Field(value = "Volume.", unit = Units.LOTS) long volume,

            @Field(value = "The value of that volume.", unit = Units.MONEY)
            BigDecimal turnover) {}

    record Stats(
            @Field(value = "Highest trade in 24 hours.", unit = Units.PRICE, nullable = true)
            BigDecimal high,

            @Field(value = "Lowest trade in 24 hours.", unit = Units.PRICE, nullable = true)
            BigDecimal low,

            @Field(value = "Change in 24 hours.", unit = Units.PERCENT, nullable = true)
            BigDecimal priceChange,

            @Field(value = "Volume in 24 hours.", unit = Units.LOTS)
            long volume,

            @Field(value = "Value traded in 24 hours.", unit = Units.MONEY)
            BigDecimal volumeNotional,

            @Field(value = "Same as `volume_notional`, for instruments quoted in USD.", unit = Units.MONEY)
            Optional<BigDecimal> volumeUsd) {}

    record Quote(
            @Field("Instrument.") String instrumentName,

            @Field(value = "Time of the data.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(value = "Best bid; null if there is none.", unit = Units.PRICE, nullable = true)
            BigDecimal bestBidPrice,

            @Field(value = "Size at the best bid.", unit = Units.LOTS)
            long bestBidAmount,

            @Field(value = "Best offer; null if there is none.", unit = Units.PRICE, nullable = true)
            BigDecimal bestAskPrice,

            @Field(value = "Size at the best offer.", unit = Units.LOTS)
            long bestAskAmount) {}

    record Ticker(
            @JsonUnwrapped Quote quote,

            @Field(
                    value = "Whether it trades now.",
                    values = {"open", "closed"})
            String state,

            @Field(value = "Last trade.", unit = Units.PRICE, nullable = true)
            BigDecimal lastPrice,

            @JsonUnwrapped ReferencePrices referencePrices,

            @Field(value = "Lowest price at which a sell order is accepted now.", unit = Units.PRICE, nullable = true)
            BigDecimal minPrice,

            @Field(value = "Highest price at which a buy order is accepted now.", unit = Units.PRICE, nullable = true)
            BigDecimal maxPrice,

            @Field(value = "Best bid implied by spreads and their legs.", unit = Units.PRICE, nullable = true)
            Optional<BigDecimal> impliedBidPrice,

            @Field(value = "Size of the implied bid.", unit = Units.LOTS)
            Optional<Long> impliedBidAmount,

            @Field(value = "Best offer implied by spreads and their legs.", unit = Units.PRICE, nullable = true)
            Optional<BigDecimal> impliedAskPrice,

            @Field(value = "Size of the implied offer.", unit = Units.LOTS)
            Optional<Long> impliedAskAmount,

            @Field(value = "Today's price limits, if there are any.", nullable = true)
            DailyLimits dailyLimits,

            @Field(value = "The volatility auction in progress, if any.", nullable = true)
            VolatilityAuction volatilityAuction,

            @Field(
                    value = "In an auction: the price at which it would uncross now.",
                    unit = Units.PRICE,
                    nullable = true)
            BigDecimal indicativePrice,

            @Field(value = "In an auction: the volume that would trade now.", unit = Units.LOTS, nullable = true)
            Long indicativeAmount,

            @Field(
                    value = "In an auction: unmatched buys (positive) or sells (negative).",
                    unit = Units.LOTS,
                    nullable = true)
            Long indicativeSurplus,

            @Field(value = "Options only: implied volatility of the best bid.", unit = Units.PERCENT, nullable = true)
            Optional<BigDecimal> bidIv,

            @Field(value = "Options only: implied volatility of the best offer.", unit = Units.PERCENT, nullable = true)
            Optional<BigDecimal> askIv,

            @Field("Options only.") Optional<Greeks> greeks,

            @Field(
                    value =
                            "Months only: the value at the newest index prices. It follows a fixing before the mark does.",
                    unit = Units.PRICE)
            Optional<BigDecimal> indexValue,

            @Field("Statistics of the last 24 hours.") Stats stats) {}

    record TickerChange(
            @Field(
                    value = "The first message is a snapshot.",
                    values = {"snapshot", "change"})
            String type,

            @JsonUnwrapped Ticker ticker) {}

    record OptionMark(
            @Field("The option.") String instrumentName,

            @Field(value = "Time of the data.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(value = "Mark price.", unit = Units.PRICE)
            BigDecimal markPrice,

            @Field(value = "Implied volatility of the mark.", unit = Units.FRACTION, nullable = true)
            BigDecimal iv) {}

    record DailyLimits(
            @Field(value = "Lower limit.", unit = Units.PRICE)
            BigDecimal lowest,

            @Field(value = "Upper limit.", unit = Units.PRICE)
            BigDecimal highest,

            @Field("Whether the limits were widened today.") boolean widened,

            @Field(value = "End of the current limit halt.", unit = Units.VENUE_TIME, nullable = true)
            Long haltedUntil) {}

    record VolatilityAuction(
            @Field(value = "When it uncrosses.", unit = Units.VENUE_TIME)
            long until,

            @Field("Whether it was extended.") boolean extended) {}

    record Greeks(
            @Field(value = "Per unit of the future's price.", nullable = true)
            BigDecimal delta,

            @Field(value = "Per unit of the future's price.", nullable = true)
            BigDecimal gamma,

            @Field(value = "Per volatility point.", nullable = true)
            BigDecimal vega,

            @Field(value = "Per day.", nullable = true) BigDecimal theta) {}

    record BookSummary(
            @Field("Instrument.") String instrumentName,

            @Field(value = "Time of the data.", unit = Units.TIMESTAMP)
            long creationTimestamp,

            @Field("The product's code.") String baseCurrency,
            @Field("Currency of prices.") String quoteCurrency,

            @Field(
                    value = "Whether it trades now.",
                    values = {"open", "closed"})
            String state,

            @Field(value = "Last trade.", unit = Units.PRICE, nullable = true)
            BigDecimal last,

            @Field(value = "Best bid.", unit = Units.PRICE, nullable = true)
            BigDecimal bidPrice,

            @Field(value = "Best offer.", unit = Units.PRICE, nullable = true)
            BigDecimal askPrice,

            @Field(value = "Mean of the best bid and offer.", unit = Units.PRICE, nullable = true)
            BigDecimal midPrice,

            @JsonUnwrapped ReferencePrices referencePrices,
            @JsonUnwrapped Stats stats) {}
}
