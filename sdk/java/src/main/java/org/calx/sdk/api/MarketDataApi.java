package org.calx.sdk.api;

import java.math.BigDecimal;
import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Generated requests: Market data. */
public final class MarketDataApi {
    private MarketDataApi() {}

    /** Lists the settlement currencies, and the products as base currencies. */
    public static Request<List<CurrencyInfo>> getCurrencies() {
        return Request.of("public/get_currencies", new TypeReference<List<CurrencyInfo>>() {});
    }

    /** Lists instruments. Optional: currency, kind, expired. */
    public static Request<List<Instrument>> getInstruments() {
        return Request.of("public/get_instruments", new TypeReference<List<Instrument>>() {});
    }

    /** Returns one instrument. */
    public static Request<Instrument> getInstrument(String instrumentName) {
        return Request.of("public/get_instrument", Instrument.class).with("instrument_name", instrumentName);
    }

    /** Returns the number of units in one lot. */
    public static Request<ContractSize> getContractSize(String instrumentName) {
        return Request.of("public/get_contract_size", ContractSize.class).with("instrument_name", instrumentName);
    }

    /** Lists the expiry dates of live instruments by kind. Optional: currency, kind. */
    public static Request<JsonNode> getExpirations() {
        return Request.of("public/get_expirations", JsonNode.class);
    }

    /** Lists live spreads with their legs. Optional: currency. */
    public static Request<List<Combo>> getCombos() {
        return Request.of("public/get_combos", new TypeReference<List<Combo>>() {});
    }

    /** Lists the names of live spreads. Optional: currency. */
    public static Request<List<String>> getComboIds() {
        return Request.of("public/get_combo_ids", new TypeReference<List<String>>() {});
    }

    /** Returns one spread. */
    public static Request<Combo> getComboDetails(String comboId) {
        return Request.of("public/get_combo_details", Combo.class).with("combo_id", comboId);
    }

    /** Returns the latest fixing of an index. */
    public static Request<IndexPrice> getIndexPrice(String indexName) {
        return Request.of("public/get_index_price", IndexPrice.class).with("index_name", indexName);
    }

    /** Lists the indices. */
    public static Request<List<String>> getIndexPriceNames() {
        return Request.of("public/get_index_price_names", new TypeReference<List<String>>() {});
    }

    /** Lists the latest fixings of an index, oldest first. Optional: count. */
    public static Request<List<Fixing>> getIndexHistory(String indexName) {
        return Request.of("public/calx.get_index_history", new TypeReference<List<Fixing>>() {})
                .with("index_name", indexName);
    }

    /** Returns an instrument's prices and statistics. */
    public static Request<Ticker> ticker(String instrumentName) {
        return Request.of("public/ticker", Ticker.class).with("instrument_name", instrumentName);
    }

    /** Returns the best price levels with the ticker. Optional: depth. */
    public static Request<OrderBook> getOrderBook(String instrumentName) {
        return Request.of("public/get_order_book", OrderBook.class).with("instrument_name", instrumentName);
    }

    /** Returns the best price levels, by numeric instrument id. Optional: depth. */
    public static Request<OrderBook> getOrderBookByInstrumentId(long instrumentId) {
        return Request.of("public/get_order_book_by_instrument_id", OrderBook.class)
                .with("instrument_id", instrumentId);
    }

    /** Returns the book order by order, with its digest. */
    public static Request<OrderByOrderBook> getOrders(String instrumentName) {
        return Request.of("public/calx.get_orders", OrderByOrderBook.class).with("instrument_name", instrumentName);
    }

    /** Returns an instrument's summary, as a list of one. */
    public static Request<List<BookSummary>> getBookSummaryByInstrument(String instrumentName) {
        return Request.of("public/get_book_summary_by_instrument", new TypeReference<List<BookSummary>>() {})
                .with("instrument_name", instrumentName);
    }

    /** Lists the summaries of live instruments. Optional: currency, kind. */
    public static Request<List<BookSummary>> getBookSummaryByCurrency() {
        return Request.of("public/get_book_summary_by_currency", new TypeReference<List<BookSummary>>() {});
    }

    /** Lists recent trades in an instrument. Optional: count, offset, sorting, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id. */
    public static Request<TradePage> getLastTradesByInstrument(String instrumentName) {
        return Request.of("public/get_last_trades_by_instrument", TradePage.class)
                .with("instrument_name", instrumentName);
    }

    /** Same as {@code public/get_last_trades_by_instrument}. Optional: count, offset, sorting, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id. */
    public static Request<TradePage> getLastTradesByInstrumentAndTime(String instrumentName) {
        return Request.of("public/get_last_trades_by_instrument_and_time", TradePage.class)
                .with("instrument_name", instrumentName);
    }

    /** Lists recent trades in a currency or product. Optional: currency, kind, count, offset, sorting, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id. */
    public static Request<TradePage> getLastTradesByCurrency() {
        return Request.of("public/get_last_trades_by_currency", TradePage.class);
    }

    /** Same as {@code public/get_last_trades_by_currency}. Optional: currency, kind, count, offset, sorting, start_timestamp, end_timestamp, start_seq, end_seq, start_id, end_id. */
    public static Request<TradePage> getLastTradesByCurrencyAndTime() {
        return Request.of("public/get_last_trades_by_currency_and_time", TradePage.class);
    }

    /** Returns candles as parallel lists. Optional: fill_empty, exclude_start. */
    public static Request<Candles> getTradingviewChartData(
            String instrumentName, long startTimestamp, long endTimestamp, String resolution) {
        return Request.of("public/get_tradingview_chart_data", Candles.class)
                .with("instrument_name", instrumentName)
                .with("start_timestamp", startTimestamp)
                .with("end_timestamp", endTimestamp)
                .with("resolution", resolution);
    }

    /** Lists a perpetual's daily funding, oldest first. */
    public static Request<List<Funding>> getFundingRateHistory(
            String instrumentName, long startTimestamp, long endTimestamp) {
        return Request.of("public/get_funding_rate_history", new TypeReference<List<Funding>>() {})
                .with("instrument_name", instrumentName)
                .with("start_timestamp", startTimestamp)
                .with("end_timestamp", endTimestamp);
    }

    /** Returns the sum of a perpetual's funding rates over a period. */
    public static Request<BigDecimal> getFundingRateValue(
            String instrumentName, long startTimestamp, long endTimestamp) {
        return Request.of("public/get_funding_rate_value", BigDecimal.class)
                .with("instrument_name", instrumentName)
                .with("start_timestamp", startTimestamp)
                .with("end_timestamp", endTimestamp);
    }

    /** Lists settlement prices and expiries in a currency or product. Optional: currency, kind, type, count, continuation, search_start_timestamp. */
    public static Request<SettlementPage> getLastSettlementsByCurrency() {
        return Request.of("public/get_last_settlements_by_currency", SettlementPage.class);
    }

    /** Lists an instrument's settlement prices and expiry. Optional: type, count, continuation, search_start_timestamp. */
    public static Request<SettlementPage> getLastSettlementsByInstrument(String instrumentName) {
        return Request.of("public/get_last_settlements_by_instrument", SettlementPage.class)
                .with("instrument_name", instrumentName);
    }
}
