package org.calx.protocols.venue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueListener;
import org.calx.connect.internal.Micros;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.Ticker;
import org.calx.connect.internal.rpc.Trade;
import org.calx.connect.rpc.RpcException;
import org.calx.maker.Notices;
import tools.jackson.databind.JsonNode;

/** The subscriptions, books and marks of a Calx or Deribit venue. It runs on the polling thread. */
final class RpcMarketData implements CalxFollower.Port {
    private static final long LIST_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);

    private final RpcAdapter venue;
    private final RpcRows rows;
    private final Notices notices;
    private final boolean isCalx;
    private final Set<String> symbols = new TreeSet<>();

    private final Map<String, VenueBook> books = new TreeMap<>();
    private final Map<String, Long> marks = new TreeMap<>();
    private final Set<String> closed = new HashSet<>();
    private CompletableFuture<?> subscribing = CompletableFuture.completedFuture(null);
    private VenueListener listener;
    private long dueNs;

    RpcMarketData(RpcAdapter venue, RpcRows rows, Notices notices, boolean isCalx) {
        this.venue = venue;
        this.rows = rows;
        this.notices = notices;
        this.isCalx = isCalx;
    }

    void start(Set<String> wanted, VenueListener to) {
        symbols.addAll(wanted);
        listener = to;
        onLost();
    }

    void onLost() {
        books.clear();
        marks.clear();

        dueNs = 0;
    }

    boolean isSubscribed(String symbol) {
        return symbols.contains(symbol) && channels(symbol).stream().allMatch(venue.channels()::has);
    }

    @Override
    public void onListed(String symbol) {
        if (symbols.add(symbol)) {

            dueNs = 0;
        }
    }

    @Override
    public void onExpired(String symbol) {
        dueNs = 0;
        rows.expire(symbol);
        symbols.remove(symbol);

        books.remove(symbol);
        marks.remove(symbol);
        closed.remove(symbol);
    }

    /** Asks for terms one symbol at a time, to stay inside the rate limit. One that is not listed yet does not keep the others from trading. */
    CompletableFuture<?> subscribe(long nowNs) {
        if (nowNs < dueNs || !subscribing.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        dueNs = nowNs + LIST_AGAIN_NS;
        subscribing = CompletableFuture.completedFuture(null);
        List<String> live = new ArrayList<>();
        for (String symbol : List.copyOf(symbols)) {
            subscribing = subscribing.thenCompose(_ -> describe(symbol)).thenAccept(isLive -> {
                if (isLive) {
                    live.add(symbol);
                }
            });
        }
        subscribing = subscribing
                .thenCompose(_ -> venue.channels()
                        .update(live.stream()
                                .flatMap(symbol -> channels(symbol).stream())
                                .toList()))
                .handle((_, error) -> {
                    if (error == null) {
                        List<String> blind = live.stream()
                                .filter(symbol -> symbols.contains(symbol) && !isSubscribed(symbol))
                                .toList();
                        notices.state(
                                "channels",
                                blind.isEmpty()
                                        ? ""
                                        : blind.size() + " instruments, such as " + blind.getFirst()
                                                + ", are not traded: the venue did not subscribe all their channels");
                    } else if (RpcException.of(error).isOverRate()) {
                        dueNs = 0;
                    } else {
                        throw RpcException.of(error);
                    }
                    return null;
                });
        return subscribing;
    }

    /** @return whether it can be traded */
    private CompletableFuture<Boolean> describe(String symbol) {
        if (rows.symbols().contains(symbol)) {
            return CompletableFuture.completedFuture(!rows.isExpired(symbol));
        }
        return venue.queries().contract(symbol).handle((row, error) -> {
            if (error != null
                    && (RpcException.of(error).isLost()
                            || RpcException.of(error).isOverRate())) {
                dueNs = 0;
                return false;
            }
            Optional<String> problem = error == null
                    ? rows.list(row)
                    : Optional.of(RpcException.of(error).text());
            notices.state(
                    symbol,
                    problem.map(why -> symbol + " is not traded: " + why).orElse(""));
            if (problem.isEmpty()) {
                RpcRows.terms(row).ifPresent(listener::onNews);
            } else if (isCalx) {
                listener.onNews(new VenueNews.Unlisted(symbol, problem.get()));
            }
            return problem.isEmpty() && !rows.isExpired(symbol);
        });
    }

    private List<String> channels(String symbol) {
        return List.of(
                "user.orders." + symbol + ".raw",
                "user.trades." + symbol + ".raw",
                "trades." + symbol + ".100ms",
                Ticker.channel(symbol),
                "book." + symbol + ".none.10." + (isCalx ? "raw" : "100ms"));
    }

    /** Reports every book again. */
    void repeatBooks() {
        books.values().forEach(listener::onBook);
    }

    void repeatMarks() {
        marks.forEach(listener::onMark);
    }

    /** Takes one row of a public channel. */
    void onNotice(String channel, String symbol, JsonNode row) {
        if (channel.startsWith("book.")) {
            books.put(symbol, rows.book(row));
            listener.onBook(books.get(symbol));
        } else if (channel.startsWith("trades.") && new Trade(row).isPricedInBook()) {
            // As at the venue, other trades trigger no stop.
            Trade trade = new Trade(row);
            listener.onTrade(symbol, Micros.of(trade.price()), rows.shownLots(symbol, trade.amount()));
        } else if (Ticker.isChannel(channel)) {
            onTicker(symbol, new Ticker(row));
        }
    }

    private void onTicker(String symbol, Ticker ticker) {
        if (ticker.hasMark()) {
            marks.put(symbol, ticker.markMicros());
            listener.onMark(symbol, marks.get(symbol));
        }
        if (!ticker.isOpen()) {
            closed.add(symbol);
        } else if (closed.remove(symbol)) {
            listener.onNews(new VenueNews.Reopened(symbol));
        }
    }
}
