package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.TickerTypes.Ticker;
import org.calx.service.method.Field;
import tools.jackson.databind.JsonNode;

/** Order books, public trades and candles. */
final class BookTypes {
    private BookTypes() {}

    record Depth(
            @Field(value = "Price levels on each side.", byDefault = "20", min = 1, max = 10_000)
            int depth) {}

    record BookQuery(
            @JsonUnwrapped ByInstrument byInstrument,
            @JsonUnwrapped Depth depth) {}

    record BookByIdQuery(
            @Field("Numeric id of the instrument.") long instrumentId,
            @JsonUnwrapped Depth depth) {}

    record Levels(
            @Field("Sequence number of the book's last change.")
            long changeId,

            @Field("`[price, lots]`, best first.") List<List<BigDecimal>> bids,
            @Field("`[price, lots]`, best first.") List<List<BigDecimal>> asks) {}

    record OrderBook(
            @JsonUnwrapped Ticker ticker, @JsonUnwrapped Levels levels) {}

    record GroupedBook(
            @Field(value = "Time of the last change.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field("Instrument.") String instrumentName,
            @JsonUnwrapped Levels levels) {}

    record BookHeader(
            @Field(
                    value = "The first message is a snapshot.",
                    values = {"snapshot", "change"})
            String type,

            @Field(value = "Time of the last change.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field("Instrument.") String instrumentName,
            @Field("Sequence number of the last change.") long changeId,

            @Field("`change_id` of the previous message. If it is not, subscribe again.")
            Optional<Long> prevChangeId) {}

    record BookUpdate(
            @JsonUnwrapped BookHeader bookHeader,

            @Field("`[action, price, lots]`, where the action is `new`, `change` or `delete`.")
            List<List<JsonNode>> bids,

            @Field("As `bids`.") List<List<JsonNode>> asks) {}

    record VisibleOrder(
            @Field("The order's id.") String orderId,
            @Field(value = "Its price.", unit = Units.PRICE) BigDecimal price,

            @Field(value = "Its displayed size.", unit = Units.LOTS)
            long amount) {}

    record VisibleOrderChange(
            @Field(
                    value = "What happened. `add` and `replace` put the order at the back of its price level.",
                    values = {"add", "execute", "cancel", "replace"})
            String action,

            @JsonUnwrapped VisibleOrder visibleOrder,

            @Field(
                    value = "Its side.",
                    values = {"buy", "sell"})
            String direction,

            @Field(value = "With `execute`: the size of the trade.", unit = Units.LOTS)
            Optional<Long> tradedAmount) {}

    record OrderByOrderBook(
            @JsonUnwrapped BookHeader bookHeader,
            @Field("In a snapshot: bids in priority order.") Optional<List<VisibleOrder>> bids,

            @Field("In a snapshot: offers in priority order.")
            Optional<List<VisibleOrder>> asks,

            @Field("In a change: to be applied in order.") Optional<List<VisibleOrderChange>> changes,

            @Field("CRC-32 of the book, in snapshots and every hundredth change.")
            Optional<Long> digest) {}

    record TradeRange(
            @Field(value = "Maximum number of trades.", byDefault = "10", min = 1, max = 1_000)
            int count,

            @Field(value = "Trades to skip.", byDefault = "0", min = 0)
            int offset,

            @Field(
                    value = "By default newest first, or oldest first if a start is given.",
                    byDefault = "default",
                    values = {"asc", "desc", "default"})
            String sorting,

            @Field(value = "Earliest time.", unit = Units.TIMESTAMP)
            Optional<Long> startTimestamp,

            @Field(value = "Latest time.", unit = Units.TIMESTAMP)
            Optional<Long> endTimestamp,

            @Field("First `trade_seq`.") Optional<Long> startSeq,
            @Field("Last `trade_seq`.") Optional<Long> endSeq,
            @Field("First `trade_id`.") Optional<Long> startId,
            @Field("Last `trade_id`.") Optional<Long> endId) {}

    record TradesByInstrument(
            @JsonUnwrapped ByInstrument byInstrument,
            @JsonUnwrapped TradeRange tradeRange) {}

    record TradesByCurrency(
            @JsonUnwrapped ByCurrencyAndKind byCurrencyAndKind,
            @JsonUnwrapped TradeRange tradeRange) {}

    record Trade(
            @Field("The trade's id, the same at every gateway.")
            String tradeId,

            @Field("Its number within the instrument, at this gateway.")
            long tradeSeq,

            @Field("Instrument.") String instrumentName,

            @Field(value = "Time of the trade.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(
                    value = "The aggressor's side; in an account's own trade, the account's side.",
                    values = {"buy", "sell"})
            String direction,

            @Field(value = "Price.", unit = Units.PRICE) BigDecimal price,
            @Field(value = "Size.", unit = Units.LOTS) long amount,

            @Field(value = "Same as `amount`.", unit = Units.LOTS)
            long contracts,

            @Field("0 uptick, 1 zero uptick, 2 downtick, 3 zero downtick.")
            int tickDirection,

            @Field(value = "Mark price at the time.", unit = Units.PRICE)
            BigDecimal markPrice,

            @Field(value = "Index price at the time.", unit = Units.PRICE)
            BigDecimal indexPrice,

            @Field("The spread that this leg belongs to.") Optional<String> comboId,
            @Field("The id of the spread's trade.") Optional<String> comboTradeId) {}

    record TradePage(
            @Field("The trades.") List<Trade> trades,
            @Field("Whether more trades match.") boolean hasMore) {}

    record TimeRange(
            @JsonUnwrapped ByInstrument byInstrument,

            @Field(value = "Earliest time.", unit = Units.TIMESTAMP)
            long startTimestamp,

            @Field(value = "Latest time.", unit = Units.TIMESTAMP)
            long endTimestamp) {}

    record CandleQuery(
            @JsonUnwrapped TimeRange timeRange,

            @Field(
                    value = "Minutes per candle, or one day.",
                    values = {"1", "3", "5", "10", "15", "30", "60", "120", "180", "360", "720", "1D"})
            String resolution,

            @Field("Whether periods without trades get a candle, at the previous close and with no volume.")
            Optional<Boolean> fillEmpty,

            @Field("Whether to leave out the candle that contains `start_timestamp`, as CCXT's `since` expects.")
            Optional<Boolean> excludeStart) {}

    record Candles(
            @Field(
                    value = "Whether there are any candles.",
                    values = {"ok", "no_data"})
            String status,

            @Field(value = "Start of each candle. A period without trades has none.", unit = Units.TIMESTAMP)
            List<Long> ticks,

            @Field(value = "First trade of each.", unit = Units.PRICE)
            List<BigDecimal> open,

            @Field(value = "Highest trade of each.", unit = Units.PRICE)
            List<BigDecimal> high,

            @Field(value = "Lowest trade of each.", unit = Units.PRICE)
            List<BigDecimal> low,

            @Field(value = "Last trade of each.", unit = Units.PRICE)
            List<BigDecimal> close,

            @Field(value = "Volume of each.", unit = Units.LOTS)
            List<Long> volume,

            @Field(value = "Value traded in each.", unit = Units.MONEY)
            List<BigDecimal> cost) {}

    record Candle(
            @Field(value = "Start.", unit = Units.TIMESTAMP) long tick,

            @Field(value = "First trade.", unit = Units.PRICE)
            BigDecimal open,

            @Field(value = "Highest trade.", unit = Units.PRICE)
            BigDecimal high,

            @Field(value = "Lowest trade.", unit = Units.PRICE)
            BigDecimal low,

            @Field(value = "Last trade.", unit = Units.PRICE)
            BigDecimal close,

            @Field(value = "Volume.", unit = Units.LOTS) long volume,

            @Field(value = "Value traded.", unit = Units.MONEY)
            BigDecimal cost) {}

    record Funding(
            @Field(value = "When it was paid.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field("The date that it is for.") LocalDate businessDate,

            @Field(value = "Index price.", unit = Units.PRICE)
            BigDecimal indexPrice,

            @Field(value = "Index price of the previous row.", unit = Units.PRICE)
            BigDecimal prevIndexPrice,

            @JsonProperty("interest_1h")
            @Field(value = "The day's rate; longs pay if it is positive.", unit = Units.FRACTION)
            BigDecimal interest1h,

            @JsonProperty("interest_8h") @Field(value = "Same as `interest_1h`.", unit = Units.FRACTION)
            BigDecimal interest8h,

            @Field(value = "Mean mark price of the day.", unit = Units.PRICE)
            BigDecimal meanMarkPrice,

            @Field(value = "Amount paid per unit.", unit = Units.PRICE)
            BigDecimal funding) {}
}
