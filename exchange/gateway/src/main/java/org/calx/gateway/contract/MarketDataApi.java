package org.calx.gateway.contract;

import java.math.BigDecimal;
import java.util.List;
import org.calx.gateway.contract.BookTypes.BookByIdQuery;
import org.calx.gateway.contract.BookTypes.BookQuery;
import org.calx.gateway.contract.BookTypes.CandleQuery;
import org.calx.gateway.contract.BookTypes.Candles;
import org.calx.gateway.contract.BookTypes.Funding;
import org.calx.gateway.contract.BookTypes.OrderBook;
import org.calx.gateway.contract.BookTypes.OrderByOrderBook;
import org.calx.gateway.contract.BookTypes.TimeRange;
import org.calx.gateway.contract.BookTypes.TradePage;
import org.calx.gateway.contract.BookTypes.TradesByCurrency;
import org.calx.gateway.contract.BookTypes.TradesByInstrument;
import org.calx.gateway.contract.FundsTypes.SettlementPage;
import org.calx.gateway.contract.FundsTypes.SettlementsByCurrency;
import org.calx.gateway.contract.FundsTypes.SettlementsByInstrument;
import org.calx.gateway.contract.InstrumentTypes.ByCombo;
import org.calx.gateway.contract.InstrumentTypes.ByCurrency;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByIndex;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.gateway.contract.InstrumentTypes.Combo;
import org.calx.gateway.contract.InstrumentTypes.ContractSize;
import org.calx.gateway.contract.InstrumentTypes.CurrencyInfo;
import org.calx.gateway.contract.InstrumentTypes.ExpirationQuery;
import org.calx.gateway.contract.InstrumentTypes.Fixing;
import org.calx.gateway.contract.InstrumentTypes.IndexHistoryQuery;
import org.calx.gateway.contract.InstrumentTypes.IndexPrice;
import org.calx.gateway.contract.InstrumentTypes.Instrument;
import org.calx.gateway.contract.InstrumentTypes.InstrumentQuery;
import org.calx.gateway.contract.TickerTypes.BookSummary;
import org.calx.gateway.contract.TickerTypes.Ticker;
import org.calx.service.method.Access;
import org.calx.service.method.MethodSpec;
import tools.jackson.databind.JsonNode;

/** Declarations of the methods under "Market data". */
final class MarketDataApi {
    static final List<MethodSpec<?, ?>> METHODS = List.of(
            MethodSpec.query(
                            "public/get_currencies",
                            Access.PUBLIC,
                            "Lists the settlement currencies, and the products as base currencies.")
                    .returnsList(CurrencyInfo.class),
            MethodSpec.query("public/get_instruments", Access.PUBLIC, "Lists instruments.")
                    .params(InstrumentQuery.class)
                    .returnsList(Instrument.class),
            MethodSpec.query("public/get_instrument", Access.PUBLIC, "Returns one instrument.")
                    .params(ByInstrument.class)
                    .returns(Instrument.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("public/get_contract_size", Access.PUBLIC, "Returns the number of units in one lot.")
                    .params(ByInstrument.class)
                    .returns(ContractSize.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_expirations",
                            Access.PUBLIC,
                            "Lists the expiry dates of live instruments by kind. Unless `currency` is `any`, they are nested"
                                    + " under lower-case currency codes.")
                    .params(ExpirationQuery.class)
                    .returns(JsonNode.class),
            MethodSpec.query("public/get_combos", Access.PUBLIC, "Lists live spreads with their legs.")
                    .params(ByCurrency.class)
                    .returnsList(Combo.class),
            MethodSpec.query("public/get_combo_ids", Access.PUBLIC, "Lists the names of live spreads.")
                    .params(ByCurrency.class)
                    .returnsList(String.class),
            MethodSpec.query("public/get_combo_details", Access.PUBLIC, "Returns one spread.")
                    .params(ByCombo.class)
                    .returns(Combo.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("public/get_index_price", Access.PUBLIC, "Returns the latest fixing of an index.")
                    .params(ByIndex.class)
                    .returns(IndexPrice.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("public/get_index_price_names", Access.PUBLIC, "Lists the indices.")
                    .returnsList(String.class),
            MethodSpec.query(
                            "public/calx.get_index_history",
                            Access.PUBLIC,
                            "Lists the latest fixings of an index, oldest first.")
                    .params(IndexHistoryQuery.class)
                    .returnsList(Fixing.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("public/ticker", Access.PUBLIC, "Returns an instrument's prices and statistics.")
                    .params(ByInstrument.class)
                    .returns(Ticker.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query("public/get_order_book", Access.PUBLIC, "Returns the best price levels with the ticker.")
                    .params(BookQuery.class)
                    .returns(OrderBook.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_order_book_by_instrument_id",
                            Access.PUBLIC,
                            "Returns the best price levels, by numeric instrument id.")
                    .params(BookByIdQuery.class)
                    .returns(OrderBook.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/calx.get_orders",
                            Access.PUBLIC,
                            "Returns the book order by order, with its digest.")
                    .params(ByInstrument.class)
                    .returns(OrderByOrderBook.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_book_summary_by_instrument",
                            Access.PUBLIC,
                            "Returns an instrument's summary, as a list of one.")
                    .params(ByInstrument.class)
                    .returnsList(BookSummary.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_book_summary_by_currency",
                            Access.PUBLIC,
                            "Lists the summaries of live instruments.")
                    .params(ByCurrencyAndKind.class)
                    .returnsList(BookSummary.class),
            MethodSpec.query(
                            "public/get_last_trades_by_instrument",
                            Access.PUBLIC,
                            "Lists recent trades in an instrument.")
                    .params(TradesByInstrument.class)
                    .returns(TradePage.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_last_trades_by_instrument_and_time",
                            Access.PUBLIC,
                            "Same as `public/get_last_trades_by_instrument`.")
                    .params(TradesByInstrument.class)
                    .returns(TradePage.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_last_trades_by_currency",
                            Access.PUBLIC,
                            "Lists recent trades in a currency or product.")
                    .params(TradesByCurrency.class)
                    .returns(TradePage.class),
            MethodSpec.query(
                            "public/get_last_trades_by_currency_and_time",
                            Access.PUBLIC,
                            "Same as `public/get_last_trades_by_currency`.")
                    .params(TradesByCurrency.class)
                    .returns(TradePage.class),
            MethodSpec.query("public/get_tradingview_chart_data", Access.PUBLIC, "Returns candles as parallel lists.")
                    .params(CandleQuery.class)
                    .returns(Candles.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_funding_rate_history",
                            Access.PUBLIC,
                            "Lists a perpetual's daily funding, oldest first.")
                    .params(TimeRange.class)
                    .returnsList(Funding.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_funding_rate_value",
                            Access.PUBLIC,
                            "Returns the sum of a perpetual's funding rates over a period.")
                    .params(TimeRange.class)
                    .returns(BigDecimal.class)
                    .errors(Errors.NOT_FOUND),
            MethodSpec.query(
                            "public/get_last_settlements_by_currency",
                            Access.PUBLIC,
                            "Lists settlement prices and expiries in a currency or product.")
                    .params(SettlementsByCurrency.class)
                    .returns(SettlementPage.class),
            MethodSpec.query(
                            "public/get_last_settlements_by_instrument",
                            Access.PUBLIC,
                            "Lists an instrument's settlement prices and expiry.")
                    .params(SettlementsByInstrument.class)
                    .returns(SettlementPage.class)
                    .errors(Errors.NOT_FOUND));

    private MarketDataApi() {}
}
