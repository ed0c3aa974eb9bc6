package org.calx.gateway.shape;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import org.calx.api.event.ExchangeEvent.DailyLimitsSet;
import org.calx.api.event.ExchangeEvent.VolatilityCallSet;
import org.calx.gateway.json.Json;
import org.calx.model.AuctionPrice;
import org.calx.model.Currency;
import org.calx.model.Decimals;
import org.calx.model.Side;
import org.calx.view.BusinessDayTrades;
import org.calx.view.DayStats;
import org.calx.view.ExecutableOrders;
import org.calx.view.ImpliedQuote;
import org.calx.view.InstrumentView;
import org.calx.view.OptionFigures;
import org.calx.view.OptionFigures.Figures;
import org.calx.view.PriceLimits;
import org.calx.view.ProductView;
import org.calx.view.PublishedFixing;
import org.calx.view.TradeView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ObjectNode;

/** Tickers, book summaries and quotes. What is not known is null. */
public final class TickerShape {
    static final OptionFigures FIGURES = OptionFigures.find();
    private static final int FIGURE_DIGITS = 5;
    private static final int YEAR_DIGITS = 10;
    static final double POINTS = 100;
    static final double DAYS_A_YEAR = 365;

    private TickerShape() {}

    /** The ticker of an instrument; statistics cover the last 24 hours of log time. */
    public static ObjectNode ticker(InstrumentView instrument, VenueMirror mirror) {
        long logNowNs = mirror.logNowNs();
        ObjectNode json = Json.object()
                .put("instrument_name", instrument.spec.symbol())
                .put("timestamp", Prices.ms(logNowNs))
                .put("state", instrument.isOpen() ? "open" : "closed")
                .put("last_price", lastPrice(instrument));
        addPrices(json, instrument, mirror.estimatedLogNs());
        addBest(json, instrument);
        addLimits(json, instrument, mirror.estimatedLogNs());
        addImplied(json, instrument, logNowNs);
        addDailyLimits(json, instrument);
        addAuction(json, instrument, mirror);
        addFigures(json, instrument);
        long indexValueMicros = FIGURES.indexValueMicros(instrument, mirror.listings());
        if (indexValueMicros > 0) {
            json.put("index_value", Json.micros(indexValueMicros));
        }
        FundingShape.add(json, instrument);
        DayStats day = instrument.dayStats(logNowNs);
        ObjectNode stats = json.putObject("stats");
        addStats(stats, instrument, day);
        addBusinessDay(json, instrument);
        return json;
    }

    /** The same in the words of a book summary. */
    public static ObjectNode summary(InstrumentView instrument, long logNowNs) {
        Map.Entry<Long, Long> bid = instrument.book.best(Side.BUY);
        Map.Entry<Long, Long> ask = instrument.book.best(Side.SELL);
        ObjectNode json = Json.object()
                .put("instrument_name", instrument.spec.symbol())
                .put("creation_timestamp", Prices.ms(logNowNs))
                .put("base_currency", instrument.product.spec.commodity())
                .put("quote_currency", instrument.product.spec.currency().name())
                .put("state", instrument.isOpen() ? "open" : "closed")
                .put("last", lastPrice(instrument))
                .put("bid_price", price(instrument, bid))
                .put("ask_price", price(instrument, ask))
                .put("mid_price", mid(instrument, bid, ask));
        addPrices(json, instrument, logNowNs);
        addMarkVolatility(json, instrument.spec.isOption() ? FIGURES.of(instrument) : null);
        FundingShape.add(json, instrument);
        addStats(json, instrument, instrument.dayStats(logNowNs));
        addBusinessDay(json, instrument);
        return json;
    }

    /** Best bid and offer. */
    public static ObjectNode quote(InstrumentView instrument, long logNowNs) {
        ObjectNode json =
                Json.object().put("instrument_name", instrument.spec.symbol()).put("timestamp", Prices.ms(logNowNs));
        addBest(json, instrument);
        return json;
    }

    /** An option's mark, with its volatility as a fraction. */
    public static ObjectNode optionMark(InstrumentView option, long logNowNs) {
        Figures figures = FIGURES.of(option);
        return Json.object()
                .put("instrument_name", option.spec.symbol())
                .put("timestamp", Prices.ms(logNowNs))
                .put("mark_price", Json.micros(option.markMicros()))
                .put("iv", figures == null ? null : figure(figures.markVolatility()));
    }

    private static void addPrices(ObjectNode json, InstrumentView instrument, long logNowNs) {
        BigDecimal index =
                instrument.product.fixings.last().map(TickerShape::value).orElse(null);
        json.put("mark_price", Json.micros(instrument.markMicros()))
                .put("index_price", index)
                .put("estimated_delivery_price", index)
                .put("settlement_price", instrument.isSettled() ? Json.micros(instrument.settlementMicros()) : null)
                .put("open_interest", instrument.openInterestLots());
        addIndicative(json, instrument.product);
        addModelTerms(json, instrument);
        EvidenceShape.addMark(json, instrument, logNowNs);
        EvidenceShape.addSettlement(json, instrument, instrument.settledDay(), instrument.isExpired());
    }

    private static void addModelTerms(ObjectNode json, InstrumentView instrument) {
        if (instrument.spec.isOption() && instrument.underlying() != null) {
            json.put("underlying_index", instrument.underlying().spec.symbol())
                    .put(
                            "underlying_mark_price",
                            Json.micros(instrument.underlying().markMicros()));
        }
        FIGURES.averaging(instrument).ifPresent(terms -> json.put("fixed_part", Json.micros(terms.fixedMicros()))
                .put(
                        "variance_years",
                        BigDecimal.valueOf(terms.varianceYears()).setScale(YEAR_DIGITS, RoundingMode.HALF_UP)));
    }

    /** Adds the indicative index, if it is newer than the last fixing. */
    public static void addIndicative(ObjectNode json, ProductView product) {
        long micros = product.indicativeMicros();
        if (micros != 0) {
            json.put("indicative_index_price", Json.micros(micros));
        }
    }

    private static BigDecimal value(PublishedFixing published) {
        return Json.micros(published.fixing().priceMicros());
    }

    static void addBest(ObjectNode json, InstrumentView instrument) {
        Map.Entry<Long, Long> bid = instrument.book.best(Side.BUY);
        Map.Entry<Long, Long> ask = instrument.book.best(Side.SELL);
        json.put("best_bid_price", price(instrument, bid))
                .put("best_bid_amount", bid == null ? 0 : bid.getValue())
                .put("best_ask_price", price(instrument, ask))
                .put("best_ask_amount", ask == null ? 0 : ask.getValue());
    }

    /** The lowest price at which an order may sell now, and the highest at which one may buy; null if none may. */
    public static void addLimits(ObjectNode json, InstrumentView instrument, long nowNs) {
        boolean any = PriceLimits.areThere(instrument);
        json.put("min_price", any ? limit(instrument, Side.SELL, nowNs) : null)
                .put("max_price", any ? limit(instrument, Side.BUY, nowNs) : null);
    }

    /** How far the price may go today; null without daily limits. */
    private static void addDailyLimits(ObjectNode json, InstrumentView instrument) {
        DailyLimitsSet limits = instrument.limits();
        if (limits == null) {
            json.putNull("daily_limits");
            return;
        }
        boolean isHalted = instrument.isHalted();
        json.putObject("daily_limits")
                .put("lowest", Prices.price(instrument, limits.lowestTicks()))
                .put("highest", Prices.price(instrument, limits.highestTicks()))
                .put("widened", limits.widened())
                .put("halted_until", isHalted ? Prices.ms(limits.haltedUntilNs()) : null);
    }

    private static BigDecimal limit(InstrumentView instrument, Side side, long nowNs) {
        return Prices.price(instrument, PriceLimits.limitTicks(instrument, side, nowNs));
    }

    /** What orders in spreads and other legs offer together; nothing where there can be no such offer. */
    private static void addImplied(ObjectNode json, InstrumentView instrument, long nowNs) {
        if (!instrument.legs().isEmpty() || !instrument.spreads().isEmpty()) {
            ImpliedQuote bid = ImpliedQuote.best(instrument, Side.BUY, nowNs);
            ImpliedQuote ask = ImpliedQuote.best(instrument, Side.SELL, nowNs);
            json.put("implied_bid_price", bid == null ? null : Prices.price(instrument, bid.priceTicks()))
                    .put("implied_bid_amount", bid == null ? 0 : bid.lots())
                    .put("implied_ask_price", ask == null ? null : Prices.price(instrument, ask.priceTicks()))
                    .put("implied_ask_amount", ask == null ? 0 : ask.lots());
        }
    }

    /** What the auction would find now; null where there is no call, or nobody meets anybody. */
    private static void addAuction(ObjectNode json, InstrumentView instrument, VenueMirror mirror) {
        AuctionPrice found = instrument.isCall() ? ExecutableOrders.auction(instrument, mirror) : AuctionPrice.NONE;
        VolatilityCallSet call = instrument.volatilityCall();
        if (call == null) {
            json.putNull("volatility_auction");
        } else {
            json.putObject("volatility_auction")
                    .put("until", Prices.ms(call.untilNs()))
                    .put("extended", call.extended());
        }
        boolean trades = found.volumeLots() > 0;
        json.put("indicative_price", trades ? Prices.price(instrument, found.priceTicks()) : null)
                .put("indicative_amount", trades ? found.volumeLots() : null)
                .put("indicative_surplus", trades ? found.surplusLots() : null);
    }

    /** An option's volatilities in percent and its Greeks: vega for a point of volatility, theta for a day. */
    private static void addFigures(ObjectNode json, InstrumentView instrument) {
        Figures figures = instrument.spec.isOption() ? FIGURES.of(instrument) : null;
        if (figures != null) {
            addMarkVolatility(json, figures);
            json.put("bid_iv", figure(figures.bidVolatility() * POINTS))
                    .put("ask_iv", figure(figures.askVolatility() * POINTS));
            json.putObject("greeks")
                    .put("delta", figure(figures.delta()))
                    .put("gamma", figure(figures.gamma()))
                    .put("vega", figure(figures.vega() / POINTS))
                    .put("theta", figure(figures.theta() / DAYS_A_YEAR));
        }
    }

    private static void addMarkVolatility(ObjectNode json, Figures figures) {
        if (figures != null) {
            json.put("mark_iv", figure(figures.markVolatility() * POINTS))
                    .put("underlying_price", Json.micros(figures.underlyingMicros()));
        }
    }

    static BigDecimal figure(double value) {
        return Double.isFinite(value) ? BigDecimal.valueOf(value).setScale(FIGURE_DIGITS, RoundingMode.HALF_UP) : null;
    }

    static void addStats(ObjectNode json, InstrumentView instrument, DayStats day) {
        json.put("high", day.trades() ? Prices.price(instrument, day.highTicks()) : null)
                .put("low", day.trades() ? Prices.price(instrument, day.lowTicks()) : null)
                .put("price_change", priceChange(instrument, day))
                .put("volume", day.volumeLots());
        BigDecimal notional = Prices.notional(instrument, day.costTicks());
        json.put("volume_notional", notional);
        if (instrument.product.spec.currency() == Currency.USD) {
            json.put("volume_usd", notional);
        }
    }

    /** What the business date has brought so far; the change is that from the settlement price before it. */
    private static void addBusinessDay(ObjectNode json, InstrumentView instrument) {
        int day = instrument.product.market.businessDay();
        BusinessDayTrades trades = instrument.dayTrades;
        boolean any = trades.areOf(day);
        json.putObject("business_day")
                .put("open", any ? Prices.price(instrument, trades.openTicks()) : null)
                .put("high", any ? Prices.price(instrument, trades.highTicks()) : null)
                .put("low", any ? Prices.price(instrument, trades.lowTicks()) : null)
                .put("price_change", any ? changeSinceSettlement(instrument) : null)
                .put("volume", trades.volumeLots(day))
                .put("turnover", Prices.notional(instrument, trades.costTicks(day)));
    }

    private static BigDecimal changeSinceSettlement(InstrumentView instrument) {
        long settlement = instrument.openingSettlementMicros().orElse(0);
        if (settlement == 0) {
            return null;
        }
        long last = Math.multiplyExact(instrument.tape.last().priceTicks(), instrument.product.spec.tickMicros());
        long moved = Math.multiplyExact(Math.subtractExact(last, settlement), 10_000L);
        return Json.decimal(Decimals.divideHalfUp(moved * Long.signum(settlement), Math.absExact(settlement)), 2);
    }

    private static BigDecimal priceChange(InstrumentView instrument, DayStats day) {
        TradeView last = instrument.tape.last();
        if (!day.trades() || last == null || day.openTicks() == 0) {
            return null;
        }
        long moved = Math.multiplyExact(last.priceTicks() - day.openTicks(), 10_000L);
        return Json.decimal(Decimals.divideHalfUp(moved * Long.signum(day.openTicks()), Math.abs(day.openTicks())), 2);
    }

    private static BigDecimal lastPrice(InstrumentView instrument) {
        TradeView last = instrument.tape.last();
        return last == null ? null : Prices.price(instrument, last.priceTicks());
    }

    private static BigDecimal price(InstrumentView instrument, Map.Entry<Long, Long> level) {
        return level == null ? null : Prices.price(instrument, level.getKey());
    }

    private static BigDecimal mid(InstrumentView instrument, Map.Entry<Long, Long> bid, Map.Entry<Long, Long> ask) {
        if (bid == null || ask == null) {
            return null;
        }
        long twice = Math.multiplyExact(bid.getKey() + ask.getKey(), instrument.product.spec.tickMicros());
        return Json.decimal(Math.multiplyExact(twice, 5L), 7);
    }
}
