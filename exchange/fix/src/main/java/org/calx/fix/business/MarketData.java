package org.calx.fix.business;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.api.client.ExchangeCommands;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.model.OrderSelection;
import org.calx.view.Changes;
import org.calx.view.InstrumentView;
import org.calx.view.QuoteRequestView;

/** MarketDataRequest. Subscriptions end with the connection. Subscribers to an instrument also get its requests for quotes. */
final class MarketData implements Handler {
    private static final int MAX_FEEDS_PER_SESSION = 4_096;
    private static final int MAX_SYMBOLS_PER_REQUEST = 500;
    /** Each feed of an instrument is work for every command that touches it. */
    private static final int MAX_FEEDS_PER_INSTRUMENT = 4;

    private final Desk desk;
    private final Map<InstrumentView, List<MarketFeed>> byInstrument = new HashMap<>();
    private final Map<FixSession, List<MarketFeed>> bySession = new HashMap<>();

    MarketData(Desk desk) {
        this.desk = desk;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Fields body = request.body();
        String id = body.id(Tag.MD_REQ_ID);
        String type = body.text(Tag.SUBSCRIPTION_REQUEST_TYPE);
        if ("2".equals(type)) {
            remove(request.session(), feed -> feed.requestId.equals(id));
            return null;
        }
        List<MarketFeed> feeds = feeds(request, id);
        if ("1".equals(type) && request.session().isConnected()) {
            subscribe(request.session(), id, feeds);
        }
        feeds.forEach(MarketFeed::sendSnapshot);
        return null;
    }

    private List<MarketFeed> feeds(Request request, String id) {
        Fields body = request.body();
        String types = body.group(Tag.NO_MD_ENTRY_TYPES).stream()
                .map(entry -> entry.text(Tag.MD_ENTRY_TYPE))
                .filter(MarketFeed.ENTRY_TYPES::contains)
                .distinct()
                .collect(Collectors.joining());
        if (types.isEmpty()) {
            throw new Rejection("UNSUPPORTED_ENTRY_TYPE", "MDEntryType (269) must be one of " + MarketFeed.ENTRY_TYPES);
        }
        if (!"Y".equals(body.text(Tag.AGGREGATED_BOOK, "Y"))) {
            throw new Rejection("UNSUPPORTED_BOOK", "books are aggregated by price");
        }
        long depth = body.whole(Tag.MARKET_DEPTH);
        if (depth < 0) {
            throw Rejection.invalid(Tag.MARKET_DEPTH, "must not be negative");
        }
        List<Fields> symbols = body.group(Tag.NO_RELATED_SYM);
        if (symbols.isEmpty() || symbols.size() > MAX_SYMBOLS_PER_REQUEST) {
            throw Rejection.invalid(Tag.NO_RELATED_SYM, "must be from 1 to " + MAX_SYMBOLS_PER_REQUEST);
        }
        boolean isIncremental = body.whole(Tag.MD_UPDATE_TYPE, 1) == 1;
        return symbols.stream()
                .map(desk::instrument)
                .distinct()
                .map(instrument -> new MarketFeed(
                        request.session(),
                        id,
                        instrument,
                        types,
                        Math.clamp(depth, 0, Integer.MAX_VALUE),
                        isIncremental))
                .toList();
    }

    private void subscribe(FixSession session, String id, List<MarketFeed> feeds) {
        List<MarketFeed> own = bySession.computeIfAbsent(session, _ -> new ArrayList<>());
        if (own.stream().anyMatch(feed -> feed.requestId.equals(id))) {
            throw new Rejection("DUPLICATE_REQUEST_ID", "the MDReqID is in use");
        }
        if (own.size() + feeds.size() > MAX_FEEDS_PER_SESSION
                || feeds.stream()
                        .anyMatch(feed -> of(feed.instrument).stream()
                                        .filter(other -> other.session == session)
                                        .count()
                                >= MAX_FEEDS_PER_INSTRUMENT)) {
            throw new Rejection(
                    "TOO_MANY_SUBSCRIPTIONS",
                    "a session can have " + MAX_FEEDS_PER_SESSION + ", and " + MAX_FEEDS_PER_INSTRUMENT
                            + " to one instrument");
        }
        own.addAll(feeds);
        feeds.forEach(feed -> byInstrument
                .computeIfAbsent(feed.instrument, _ -> new ArrayList<>())
                .add(feed));
    }

    private List<MarketFeed> of(InstrumentView instrument) {
        return byInstrument.getOrDefault(instrument, List.of());
    }

    void unsubscribe(FixSession session) {
        remove(session, _ -> true);
        bySession.remove(session);
    }

    private void remove(FixSession session, Predicate<MarketFeed> isRemoved) {
        List<MarketFeed> own = bySession.getOrDefault(session, new ArrayList<>());
        own.stream()
                .filter(isRemoved)
                .forEach(feed -> byInstrument.computeIfPresent(
                        feed.instrument, (_, feeds) -> feeds.remove(feed) && feeds.isEmpty() ? null : feeds));
        own.removeIf(isRemoved);
    }

    void onChanges(Changes changes) {
        if (byInstrument.isEmpty()) {
            return;
        }
        Set<InstrumentView> touched =
                new LinkedHashSet<>(changes.fixings().isEmpty() ? changes.instruments() : byInstrument.keySet());
        touched.addAll(changes.valued());
        for (InstrumentView instrument : touched) {
            of(instrument).forEach(feed -> feed.update(changes));
            if (instrument.isExpired()) {
                List.copyOf(of(instrument)).forEach(feed -> remove(feed.session, feed::equals));
            }
        }
        for (QuoteRequestView asked : changes.quoteRequests()) {
            of(asked.instrument()).stream()
                    .map(feed -> feed.session)
                    .distinct()
                    .forEach(session -> session.send(quoteRequest(session, asked)));
        }
    }

    private static Reply quoteRequest(FixSession to, QuoteRequestView asked) {
        Reply request = to.reply("R").set(Tag.QUOTE_REQ_ID, asked.requestId());
        request.add(Tag.NO_RELATED_SYM)
                .set(Tag.SYMBOL, asked.instrument().spec.symbol())
                .set(
                        Tag.SIDE,
                        asked.sides() == OrderSelection.BUYS ? "1" : asked.sides() == OrderSelection.SELLS ? "2" : "")
                .set(Tag.ORDER_QTY, asked.quantityLots() == 0 ? "" : Long.toString(asked.quantityLots()))
                .time(Tag.EXPIRE_TIME, asked.untilNs());
        return request;
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        String reason =
                switch (rejection.name()) {
                    case "UNKNOWN_INSTRUMENT" -> "0";
                    case "DUPLICATE_REQUEST_ID" -> "1";
                    case "TOO_MANY_SUBSCRIPTIONS", "TOO_MANY_REQUESTS" -> "2";
                    case "UNSUPPORTED_BOOK" -> "7";
                    case "UNSUPPORTED_ENTRY_TYPE" -> "8";
                    default -> "";
                };
        request.send(request.reply("Y")
                .echo(request.body(), Tag.MD_REQ_ID)
                .set(Tag.MD_REQ_REJ_REASON, reason)
                .set(Tag.TEXT, rejection.getMessage()));
    }
}
