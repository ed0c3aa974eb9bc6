package org.calx.gateway.contract;

import java.util.List;
import org.calx.gateway.contract.AccountTypes.AccountSummary;
import org.calx.gateway.contract.BlockTypes.QuoteRequest;
import org.calx.gateway.contract.BookTypes.BookUpdate;
import org.calx.gateway.contract.BookTypes.Candle;
import org.calx.gateway.contract.BookTypes.GroupedBook;
import org.calx.gateway.contract.BookTypes.OrderByOrderBook;
import org.calx.gateway.contract.BookTypes.Trade;
import org.calx.gateway.contract.InstrumentTypes.Fixing;
import org.calx.gateway.contract.InstrumentTypes.IndexValue;
import org.calx.gateway.contract.InstrumentTypes.InstrumentState;
import org.calx.gateway.contract.InstrumentTypes.PlatformState;
import org.calx.gateway.contract.OrderTypes.InstrumentChanges;
import org.calx.gateway.contract.OrderTypes.Order;
import org.calx.gateway.contract.OrderTypes.UserTrade;
import org.calx.gateway.contract.ProtectionTypes.MmpStatus;
import org.calx.gateway.contract.ProtectionTypes.QuotingObligation;
import org.calx.gateway.contract.SessionTypes.ServiceStatus;
import org.calx.gateway.contract.SessionTypes.Venue;
import org.calx.gateway.contract.TickerTypes.OptionMark;
import org.calx.gateway.contract.TickerTypes.Quote;
import org.calx.gateway.contract.TickerTypes.Ticker;
import org.calx.gateway.contract.TickerTypes.TickerChange;
import org.calx.service.method.ChannelDeclaration;
import org.calx.service.method.Schemas;
import tools.jackson.databind.node.ObjectNode;

/** Declarations of the gateway's own channels. */
final class Channels {
    private static final String INTERVAL = " `interval` is `raw`, `100ms` or `agg2` (one second).";
    private static final String SELECTION =
            " `selection` is an instrument's name, or a kind and a currency such as `future.USD` or `any.any`.";

    static final List<ChannelDeclaration> ALL = List.of(
            one("book.{instrument_name}.{interval}", BookUpdate.class, "The whole book, then its changes." + INTERVAL),
            one(
                    "book.{instrument_name}.{group}.{depth}.{interval}",
                    GroupedBook.class,
                    "The best levels. `group` is `none`, 1, 2, 5, 10, 25, 100 or 250 ticks;"
                            + " `depth` is 1, 5, 10, 20 or `all`." + INTERVAL),
            one("calx.orders.{instrument_name}", OrderByOrderBook.class, "The book order by order, then its changes."),
            list("trades.{selection}.{interval}", Trade.class, "Public trades." + SELECTION + INTERVAL),
            one("ticker.{instrument_name}.{interval}", Ticker.class, "The ticker, whenever it changes." + INTERVAL),
            one("quote.{instrument_name}", Quote.class, "The best bid and offer, whenever they change."),
            one("chart.trades.{instrument_name}.{resolution}", Candle.class, "The current candle."),
            new ChannelDeclaration(
                    "incremental_ticker.{instrument_name}",
                    "The ticker, then the fields that have changed, at most once a second.",
                    tickerChange()),
            list(
                    "markprice.options.{index_name}",
                    OptionMark.class,
                    "The marks of all options on an index, then new marks, at most once a second."),
            one(
                    "deribit_price_index.{index_name}",
                    IndexValue.class,
                    "The latest fixing of an index, then each new one."),
            one(
                    "instrument.state.{kind}.{currency}",
                    InstrumentState.class,
                    "Listings, openings, closings and expiries."),
            one("platform_state", PlatformState.class, "Whether each product is halted, then each change."),
            one("calx.index.{index_name}", Fixing.class, "Each fixing of an index."),
            one(
                    "calx.quote_requests.{instrument_name}",
                    QuoteRequest.class,
                    "Each request for quotes. The instrument may be `any`."),
            one("calx.venue", Venue.class, "The venue's state, on each change and once a second."),
            list(
                    "calx.services",
                    ServiceStatus.class,
                    "The venue's services, whenever one connects or disconnects. Messages of a service are lost"
                            + " while it is unavailable: reload its state when it returns."),
            one("user.orders.{selection}.raw", Order.class, "Each change of the account's orders." + SELECTION),
            list(
                    "user.orders.{selection}.{interval}",
                    Order.class,
                    "The same changes in batches. `interval` is `100ms` or `agg2` (one second)."),
            list("user.trades.{selection}.{interval}", UserTrade.class, "The account's trades." + SELECTION + INTERVAL),
            one(
                    "user.changes.{selection}.{interval}",
                    InstrumentChanges.class,
                    "The account's orders, trades and position in one message per instrument." + SELECTION + INTERVAL),
            one("user.portfolio.{currency}", AccountSummary.class, "Balances and margin. The currency may be `any`."),
            one(
                    "user.mmp_trigger.{index_name}",
                    MmpStatus.class,
                    "Each market-maker protection group that is or becomes frozen. The index may be `any`."),
            one("user.calx.duties", QuotingObligation.class, "Each quoting obligation, at most once a second."));

    private Channels() {}

    /** A ticker of which any field may be absent. */
    private static ObjectNode tickerChange() {
        ObjectNode schema = Schemas.of(TickerChange.class);
        schema.putArray("required").add("type").add("instrument_name").add("timestamp");
        return schema;
    }

    private static ChannelDeclaration one(String name, Class<?> type, String description) {
        return new ChannelDeclaration(name, description, Schemas.of(type));
    }

    private static ChannelDeclaration list(String name, Class<?> type, String description) {
        return new ChannelDeclaration(name, description, Schemas.listOf(Schemas.of(type)));
    }
}
