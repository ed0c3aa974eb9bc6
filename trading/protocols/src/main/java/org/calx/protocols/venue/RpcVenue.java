package org.calx.protocols.venue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ClientAccounts;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.connect.internal.rpc.Rates;
import org.calx.connect.internal.rpc.Row;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.Trade;
import org.calx.connect.rpc.RpcException;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;
import org.calx.maker.port.Throttle;
import org.calx.model.Side;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The broker's child orders at a Calx gateway or a venue with Deribit's API. */
final class RpcVenue implements VenuePort, ClientAccounts, RpcAdapter.Listener, RpcTrading.Session {
    private static final long BEAT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long QUOTE_REQUEST_MS = 5_000;
    /**
     * A venue's section of the configuration.
     *
     * @param follow null unless the broker follows the venue
     * @param keyFolder where clients' own accounts have their keys, or null
     */
    record Settings(
            String name,
            boolean isCalx,
            RpcAdapter.Login login,
            boolean cancelsOnDisconnect,
            CalxFollower.Settings follow,
            Path keyFolder) {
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
    private final CalxCover cover;
    private final RpcTrading trading;
    private final CalxClients clients;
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
        trading = new RpcTrading(this, venue, rows, names, throttle, settings.isCalx());
        clients = new CalxClients(new CalxClient.Shared(settings, this, venue, rows, names, notices));
        cover = settings.follow() == null
                ? null
                : new CalxCover(venue, settings.follow().currency());
        follower = settings.follow() == null
                ? null
                : new CalxFollower(venue, rows, names, settings.follow(), marketData, clients);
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
        cover.reset();
        marketData.repeatMarks();
        marketData.repeatBooks();
        clients.repeatStates();
    }

    @Override
    public Optional<ClientAccounts> clientAccounts() {
        return settings.keyFolder() == null ? Optional.empty() : Optional.of(this);
    }

    @Override
    public Optional<Orders> of(String client) {
        return clients.find(client).map(account -> account.trading);
    }

    @Override
    public void resume(String client, VenueNews.Position position) {
        clients.find(client).ifPresent(account -> account.resume(position));
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public VenueListener listener() {
        return listener;
    }

    @Override
    public boolean isListed(String symbol) {
        return marketData.isSubscribed(symbol);
    }

    @Override
    public void onOwnTrade(Trade trade) {
        if (follows()) {
            follower.ledger.onTrade(trade);
        }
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
        clients.poll(nowNs);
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
            cover.poll(nowNs, listener::onNews);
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

    @Override
    public void orDisconnect(CompletableFuture<?> step) {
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
        if (!trading.onChannel(channel, data)) {
            for (JsonNode row : Row.all(data, row -> row)) {
                String symbol = RpcRows.symbol(row);
                if (rows.symbols().contains(symbol)) {
                    marketData.onNotice(channel, symbol, row);
                }
            }
        }
    }

    @Override
    public void send(ChildOrder order) {
        trading.send(order);
    }

    @Override
    public void cancel(ChildOrder order) {
        trading.cancel(order);
    }

    @Override
    public void reduce(ChildOrder order, long totalLots) {
        trading.reduce(order, totalLots);
    }

    @Override
    public void exercise(long requestId, String symbol, long lots) {
        trading.exercise(requestId, symbol, lots);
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
        reconcile(requestId, orders, Map.of());
    }

    @Override
    public void reconcile(long requestId, List<ChildOrder> orders, Map<String, Query> queries) {
        if (isReady && reconciling.isDone()) {
            RpcReconciliation reconciliation =
                    new RpcReconciliation(venue.queries(), rates, rows, names, settings.isCalx(), nowNs, connectedNs);
            reconciling = reconciliation
                    .run(orders, follows() ? settings.follow().currency() : "", trading::isChild)
                    .thenCompose(state -> readCorrections().thenCompose(_ -> clients.reconcile(state, queries)))
                    .whenComplete((state, error) -> {
                        if (error == null) {
                            isReconciled = true;
                            reconciliation.marginCall().ifPresent(text -> listener.onBreak("margin call", text));
                            listener.onReconciled(requestId, state);
                        } else if (!(error.getCause() instanceof RpcReconciliation.OrderInFlightException)) {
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
        clients.close();
        venue.close();
    }
}
