package org.calx.protocols.venue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.internal.rpc.OwnOrder;
import org.calx.connect.internal.rpc.Rates;
import org.calx.connect.internal.rpc.Row;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.RpcOrders;
import org.calx.connect.internal.rpc.Trade;
import org.calx.connect.rpc.RpcException;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;
import org.calx.maker.port.Throttle;
import org.calx.model.Side;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The broker's child orders at a Calx gateway or a venue with Deribit's API. */
final class RpcVenue implements VenuePort, RpcAdapter.Listener {
    private static final long BEAT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long VALID_FOR_MS = 10_000;
    private static final long QUOTE_REQUEST_MS = 5_000;
    /** Errors that do not say whether the order was entered: no code, general and internal errors, a timeout, an unknown outcome, a known id. */
    private static final Set<Integer> UNDECIDED = Set.of(0, -32_603, -32_000, 10_001, 11_094, 13_888, 20_005, 20_021);

    /** @param follow null unless the broker follows the venue */
    record Settings(
            String name,
            boolean isCalx,
            RpcAdapter.Login login,
            boolean cancelsOnDisconnect,
            CalxFollower.Settings follow) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final Settings settings;
    private final OrderNames names;
    private final Rates rates;
    private final Throttle throttle;
    private final RpcRows rows;
    private final Notices notices = new Notices();
    private final RpcAdapter venue;
    private final CalxCorrections corrections;
    private final RpcMarketData marketData;
    private final CalxRisks risks;
    private final CalxFollower follower;
    private VenueListener listener;
    private CompletableFuture<?> reconciling = CompletableFuture.completedFuture(null);
    private boolean isReady;
    private String fault;
    private long nowNs;
    private long connectedNs;
    private long beatNs;
    private boolean isReconciled;

    RpcVenue(Settings settings, OrderNames names, Rates rates) {
        this.settings = settings;
        this.names = names;
        this.rates = rates;
        throttle = rates.trading;
        rows = new RpcRows(names);
        venue = new RpcAdapter(settings.login(), Tap.NONE, notices, this);
        corrections = new CalxCorrections(venue, rows);
        marketData = new RpcMarketData(venue, rows, notices, settings.isCalx());
        risks = new CalxRisks(venue, rows);
        follower =
                settings.follow() == null ? null : new CalxFollower(venue, rows, names, settings.follow(), marketData);
    }

    @Override
    public Set<Feature> features() {
        return settings.isCalx()
                ? Set.of(
                        Feature.FILL_OR_KILL,
                        Feature.ICEBERG,
                        Feature.AT_CLOSE,
                        Feature.MIN_QUANTITY,
                        Feature.QUOTE_REQUESTS,
                        Feature.SELF_MATCH)
                : Set.of(Feature.FILL_OR_KILL, Feature.ICEBERG);
    }

    @Override
    public void start(Set<String> wanted, VenueListener to) {
        marketData.start(wanted, to);
        listener = to;
    }

    @Override
    public boolean follows() {
        return follower != null;
    }

    @Override
    public void resume(VenueNews.Position position) {
        follower.resume(position);
        marketData.repeatMarks();
        marketData.repeatBooks();
    }

    @Override
    public void poll(long timeNs) {
        nowNs = timeNs;
        try {
            venue.poll(nowNs);
        } catch (ArithmeticException | IllegalStateException | JacksonException e) {
            fault = "a message cannot be read: " + e.getMessage();
        }

        if (fault != null) {
            venue.disconnect(fault);
        } else if (isReady && nowNs - beatNs >= BEAT_NS) {
            beat();
        }
        VenueSettings.log(settings.name(), notices, nowNs);
    }

    /** A quiet book is current only while the venue still answers. */
    private void beat() {
        beatNs = nowNs;
        long silentNs = nowNs - venue.heardNs();
        if (silentNs < FRESH_NS && follows()) {
            listener.onNews(new VenueNews.Unchanged());
        } else if (silentNs < FRESH_NS) {
            marketData.repeatBooks();
        }
        venue.keepAlive(nowNs);
        if (venue.isRenewalDue()) {
            orDisconnect(venue.authenticate());
        }
        orDisconnect(marketData.subscribe(nowNs));
        if (settings.isCalx()) {
            risks.poll(nowNs, listener::onNews);
        }
        // The fills of the time without a connection must be booked before the settlements that followed them.
        if (follows() && isReconciled) {
            follower.poll(
                    nowNs,
                    listener::onNews,
                    error -> notices.add(
                            "follow",
                            "cannot follow the venue: " + RpcException.of(error).text()));
        }
    }

    @Override
    public void onOpen() {
        connectedNs = nowNs;

        orDisconnect(venue.signIn(settings.cancelsOnDisconnect())
                .thenCompose(_ -> marketData.subscribe(nowNs))
                .thenRun(() -> {
                    isReady = true;
                    listener.onConnected();
                }));
    }

    private void orDisconnect(CompletableFuture<?> step) {
        step.whenComplete((_, error) -> {
            if (error != null && venue.isOpen()) {
                fault = RpcException.of(error).getMessage();
            }
        });
    }

    @Override
    public void onLost() {
        String reason = Objects.requireNonNullElse(fault, "the connection is lost");
        fault = null;
        isReady = false;
        isReconciled = false;
        marketData.onLost();
        risks.reset();
        if (follows()) {
            follower.resume(null);
        }
        listener.onDisconnected(reason);
    }

    @Override
    public void onChannel(String channel, JsonNode data) {
        if (channel.startsWith("user.trades.")) {
            Row.all(data, Trade::new).forEach(this::onTrade);
        } else if (channel.startsWith("user.orders.")) {
            Row.all(data, OwnOrder::new).stream()
                    .filter(order -> rows.childId(order) != 0)
                    .map(rows::report)
                    .forEach(listener::onReport);
        } else {
            for (JsonNode row : Row.all(data, row -> row)) {
                String symbol = RpcRows.symbol(row);
                if (rows.symbols().contains(symbol)) {
                    marketData.onNotice(channel, symbol, row);
                }
            }
        }
    }

    private void onTrade(Trade trade) {
        if (rows.childId(trade) != 0) {
            if (follows()) {
                follower.ledger.onTrade(trade);
            }
            listener.onFill(rows.fill(trade));
        }
    }

    @Override
    public void send(ChildOrder order) {
        String obstacle = !isReady
                ? "not connected"
                : !marketData.isSubscribed(order.symbol())
                        ? "not listed"
                        : throttle.tryAcquire(nowNs) ? null : "rate limit";
        if (obstacle != null) {
            listener.onReport(VenueSettings.notSent(order, obstacle));
            return;
        }
        orDisconnect(place(order).handle((result, error) -> {
            if (error == null) {
                result.trades().forEach(this::onTrade);
                listener.onReport(rows.report(result.order()));
            } else {
                onError(order, RpcException.of(error));
            }
            return null;
        }));
    }

    private CompletableFuture<RpcOrders.Result> place(ChildOrder order) {
        String name = names.of(order.id());
        LimitOrder terms = terms(order, order.lots());
        if (settings.isCalx()) {
            return venue.orders().placeOnce(order.symbol(), terms, name);
        }
        return rows.instrument(order.symbol()).isCalx()
                ? venue.orders().place(order.symbol(), terms, name)
                : venue.orders()
                        .placeUntil(
                                order.symbol(),
                                terms,
                                name,
                                TimeUnit.NANOSECONDS.toMillis(order.sentNs()) + VALID_FOR_MS);
    }

    private LimitOrder terms(ChildOrder order, long totalLots) {
        return VenueSettings.terms(order, totalLots, lots -> rows.amount(order.symbol(), lots));
    }

    private static boolean isRejection(RpcException error) {
        return !error.isLost() && !UNDECIDED.contains(error.code());
    }

    private void onError(ChildOrder order, RpcException error) {
        if (error.isOverRate()) {
            throttle.penalize(nowNs);
        }
        if (isRejection(error)) {
            listener.onReport(new ChildReport(order.id(), ChildReport.Status.REJECTED, 0, error.text()));
        }
    }

    @Override
    public void cancel(ChildOrder order) {
        if (isReady && throttle.tryAcquireUrgent(nowNs)) {
            venue.orders().cancelByLabel(names.of(order.id()));
        }
    }

    @Override
    public void reduce(ChildOrder order, long totalLots) {
        if (!isReady || !throttle.tryAcquireUrgent(nowNs)) {
            return;
        }
        venue.orders()
                .editByLabel(order.symbol(), terms(order, totalLots), names.of(order.id()))
                .whenComplete((_, error) -> {
                    if (error == null) {
                        listener.onNews(new VenueNews.Reduced(order.id(), totalLots));
                    } else {
                        cancel(order);
                    }
                });
    }

    @Override
    public void exercise(long requestId, String symbol, long lots) {
        if (!isReady || !throttle.tryAcquireUrgent(nowNs)) {
            listener.onNews(new VenueNews.NotExercised(
                    requestId, isReady ? "not sent: rate limit" : "not sent: not connected"));
            return;
        }
        venue.call("private/calx.exercise", Map.of("instrument_name", symbol, "amount", lots))
                .whenComplete((_, error) -> {
                    if (error != null && isRejection(RpcException.of(error))) {
                        listener.onNews(new VenueNews.NotExercised(
                                requestId, RpcException.of(error).text()));
                    }
                });
    }

    /** The side stays hidden. Makers answer in the book, where the order's sweep finds them. */
    @Override
    public void requestQuotes(long requestId, String symbol, Side side, long lots) {
        if (isReady && throttle.tryAcquire(nowNs)) {
            venue.call(
                    "private/calx.request_quote",
                    Map.of("instrument_name", symbol, "amount", lots, "timeout", QUOTE_REQUEST_MS));
        }
    }

    @Override
    public void reconcile(long requestId, List<ChildOrder> orders) {
        if (isReady && reconciling.isDone()) {
            RpcReconciliation reconciliation =
                    new RpcReconciliation(venue.queries(), rates, rows, names, settings.isCalx(), nowNs, connectedNs);
            reconciling = reconciliation
                    .run(orders, follows() ? settings.follow().currency() : "")
                    .thenCompose(state -> readCorrections().thenApply(_ -> state))
                    .whenComplete((state, error) -> {
                        if (error == null) {
                            isReconciled = true;
                            reconciliation.marginCall().ifPresent(text -> listener.onBreak("margin call", text));
                            listener.onReconciled(requestId, state);
                        } else {
                            notices.add(
                                    "reconcile",
                                    "cannot reconcile yet: "
                                            + RpcException.of(error).getMessage());
                        }
                    });
        }
    }

    /** A failure does not stop trading: the next reconciliation asks again, and a missed bust shows in the position. */
    private CompletableFuture<Void> readCorrections() {
        return !settings.isCalx()
                ? CompletableFuture.completedFuture(null)
                : corrections.read(nowNs, listener::onCorrection).exceptionally(error -> {
                    notices.add(
                            "corrections",
                            "cannot read corrections: " + RpcException.of(error).getMessage());
                    return null;
                });
    }

    @Override
    public void close() {
        venue.close();
    }
}
