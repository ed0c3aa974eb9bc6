package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.BookShape;
import org.calx.gateway.shape.Prices;
import org.calx.gateway.shape.TickerShape;
import org.calx.gateway.shape.TradeShape;
import org.calx.gateway.shape.VisibleOrdersShape;
import org.calx.view.Candle;
import org.calx.view.InstrumentView;
import org.calx.view.Resolution;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prices, books, trades and candles. */
final class MarketDataMethods {
    private static final int MAX_DEPTH = 10_000;
    private static final int DEFAULT_DEPTH = 20;
    private static final int DEFAULT_TRADES = 10;

    private final RpcContext context;

    MarketDataMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("public/ticker", this::ticker)
                .bind("public/get_order_book", call -> book(call, call.params().instrument(context.listings())))
                .bind("public/get_order_book_by_instrument_id", call -> book(call, byId(call.params())))
                .bind("public/calx.get_orders", this::orders)
                .bind(
                        "public/get_book_summary_by_instrument",
                        call -> summaries(Selection.byName(call.params(), context.listings()), true))
                .bind("public/get_book_summary_by_currency", call -> summaries(Selection.listed(call.params()), false))
                .bind("public/get_last_trades_by_instrument", this::trades)
                .bind("public/get_last_trades_by_instrument_and_time", this::trades)
                .bind("public/get_last_trades_by_currency", this::tradesByCurrency)
                .bind("public/get_last_trades_by_currency_and_time", this::tradesByCurrency)
                .bind("public/get_tradingview_chart_data", this::candles);
    }

    private CompletionStage<ObjectNode> ticker(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        return context.read(() -> TickerShape.ticker(instrument, context.mirror()));
    }

    private CompletionStage<ObjectNode> book(Call call, InstrumentView instrument) {
        int depth = call.params().count("depth", DEFAULT_DEPTH, MAX_DEPTH);
        return context.read(() -> BookShape.answer(instrument, depth, context.mirror()));
    }

    private CompletionStage<ObjectNode> orders(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        return context.read(() -> VisibleOrdersShape.snapshot(instrument));
    }

    private InstrumentView byId(Params params) {
        long id = params.whole("instrument_id");
        return context.listings()
                .byId(Math.clamp(id, 0, Integer.MAX_VALUE))
                .orElseThrow(() ->
                        RpcException.ofParam(ErrorCode.NOT_FOUND, "instrument_id", "there is no instrument " + id));
    }

    private CompletionStage<ArrayNode> summaries(Predicate<InstrumentView> wanted, boolean expiredToo) {
        return context.read(() -> {
            ArrayNode list = Json.array();
            for (InstrumentView instrument : context.listings().instruments()) {
                if (wanted.test(instrument) && (expiredToo || !instrument.isExpired())) {
                    list.add(TickerShape.summary(instrument, context.mirror().logNowNs()));
                }
            }
            return list;
        });
    }

    private CompletionStage<ObjectNode> trades(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        TradePage page = TradePage.of(call.params(), DEFAULT_TRADES);
        return context.read(() -> page.of(instrument.tape.newestFirst(), trade -> true, trade -> trade)
                .trades(TradeShape::trade));
    }

    private CompletionStage<ObjectNode> tradesByCurrency(Call call) {
        Predicate<InstrumentView> wanted = Selection.byCurrencyAndKind(call.params());
        TradePage page = TradePage.of(call.params(), DEFAULT_TRADES);
        return context.read(() -> page.of(
                        new MergedTapes(
                                context.listings().instruments().stream().filter(wanted)),
                        trade -> true,
                        trade -> trade)
                .trades(TradeShape::trade));
    }

    private CompletionStage<ObjectNode> candles(Call call) {
        InstrumentView instrument = call.params().instrument(context.listings());
        String code = call.params().text("resolution");
        Resolution resolution = Resolution.of(code)
                .orElseThrow(() -> RpcException.invalid("resolution", "there is no resolution " + code));
        long fromMs = FilledCandles.readFromMs(call.params(), resolution);
        long toMs = call.params().whole("end_timestamp");
        return context.read(() -> candles(instrument, resolution, fromMs, toMs));
    }

    private static ObjectNode candles(InstrumentView instrument, Resolution resolution, long fromMs, long toMs) {
        ObjectNode json = Json.object();
        ArrayNode ticks = json.putArray("ticks");
        ArrayNode open = json.putArray("open");
        ArrayNode high = json.putArray("high");
        ArrayNode low = json.putArray("low");
        ArrayNode close = json.putArray("close");
        ArrayNode volume = json.putArray("volume");
        ArrayNode cost = json.putArray("cost");
        for (Candle candle : instrument.candles(resolution).oldestFirst()) {
            if (candle.startMs < resolution.startMs(fromMs) || candle.startMs > toMs) {
                continue;
            }
            ticks.add(candle.startMs);
            open.add(Prices.price(instrument, candle.openTicks()));
            high.add(Prices.price(instrument, candle.highTicks()));
            low.add(Prices.price(instrument, candle.lowTicks()));
            close.add(Prices.price(instrument, candle.closeTicks()));
            volume.add(candle.volumeLots());
            cost.add(Prices.notional(instrument, candle.costTicks()));
        }
        return json.put("status", ticks.isEmpty() ? "no_data" : "ok");
    }
}
