package org.calx.protocols.venue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ClientAccounts;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenueState;
import org.calx.connect.internal.rpc.Rates;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.Trade;
import org.calx.connect.rpc.RpcException;
import org.calx.maker.Notices;
import org.calx.maker.port.Tap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The connection to one client's own account at a Calx venue. It has no market data, and runs on the polling thread. */
final class CalxClient implements RpcAdapter.Listener, RpcTrading.Session, AutoCloseable {
    private static final List<String> CHANNELS = List.of("user.orders.any.any.raw", "user.trades.any.any.raw");
    private static final String CONNECTING = "is not connected";

    /** What all accounts take from the broker's own connection. */
    record Shared(
            RpcVenue.Settings settings,
            RpcTrading.Session main,
            RpcAdapter mainVenue,
            RpcRows rows,
            OrderNames names,
            Notices notices) {
        String currency() {
            return settings.follow().currency();
        }
    }

    final RpcAdapter.Login login;
    final RpcTrading trading;

    private final String client;
    private final Shared shared;
    private final LongPredicate isTaken;
    private final Notices notices = new Notices();
    private final Rates rates = new Rates(Optional.empty());
    private final RpcAdapter venue;
    private final CalxLedger ledger;
    private final CalxCorrections corrections;
    private final CalxFunding funding;

    /** Null until the broker uses the account, and has said where it is. */
    private VenueNews.Position position;

    private String fault = CONNECTING;
    private String failure;
    private boolean isReconciled;
    private long accountId;
    private long nowNs;
    private long connectedNs;

    /**
     * Connects at the first poll.
     *
     * @param isTaken whether another client has the account with this number
     */
    CalxClient(String client, RpcAdapter.Login login, Shared shared, LongPredicate isTaken) {
        this.client = client;
        this.login = login;
        this.shared = shared;
        this.isTaken = isTaken;
        venue = new RpcAdapter(login, Tap.NONE, notices, this);
        trading = new RpcTrading(this, venue, shared.rows(), shared.names(), rates.trading, true);
        ledger = new CalxLedger(venue, shared.names(), shared.currency());
        corrections = new CalxCorrections(venue, shared.rows());
        funding = new CalxFunding(shared.mainVenue(), venue, shared.currency());
    }

    void poll(long timeNs) {
        nowNs = timeNs;
        try {
            venue.poll(nowNs);
        } catch (ArithmeticException | IllegalStateException | JacksonException e) {
            failure = "a message cannot be read: " + e.getMessage();
        }
        if (failure != null) {
            venue.disconnect(failure);
        } else if (isReady()) {
            venue.keepAlive(nowNs);
            if (venue.isRenewalDue()) {
                orDisconnect(venue.authenticate());
            }
        }
        VenueSettings.log(shared.settings().name() + ", " + client, notices, nowNs);
    }

    @Override
    public void onOpen() {
        connectedNs = nowNs;
        orDisconnect(venue.signIn(shared.settings().cancelsOnDisconnect())
                .thenCompose(_ -> venue.call("private/get_subaccounts", Map.of()))
                .thenCombine(shared.mainVenue().call("private/get_subaccounts", Map.of()), this::identify)
                .thenCompose(id -> {
                    accountId = id;
                    return venue.channels().update(CHANNELS);
                })
                .thenRun(() -> setFault("")));
    }

    /** The broker counts the account's money as its own, so it must be the clearing member, and count it once. */
    private long identify(JsonNode own, JsonNode ofBroker) {
        long id = own.path(0).path("id").asLong(0);
        if (ofBroker.valueStream().skip(1).noneMatch(row -> row.path("id").asLong(0) == id)) {
            throw new IllegalStateException(
                    "account " + id + " is not assigned to the broker's as its clearing member");
        }
        if (id != accountId && isTaken.test(id)) {
            throw new IllegalStateException("account " + id + " is another client's");
        }
        return id;
    }

    void disconnect(String why) {
        venue.disconnect(why);
    }

    long accountId() {
        return accountId;
    }

    @Override
    public void onLost() {
        String reason = failure == null ? CONNECTING : "cannot be used: " + failure;
        failure = null;
        setFault(reason);
    }

    private void setFault(String text) {
        if (!text.equals(fault)) {
            fault = text;
            repeatState();
        }
    }

    /** The broker answers with {@link #resume} if it uses the account. */
    void repeatState() {
        position = null;
        isReconciled = false;
        listener().onNews(new VenueNews.AccountState(client, fault));
    }

    void resume(VenueNews.Position from) {
        position = from;
    }

    @Override
    public void onChannel(String channel, JsonNode data) {
        trading.onChannel(channel, data);
    }

    /** The account's orders and funds. */
    CompletableFuture<VenueState> reconcile(ClientAccounts.Query query) {
        RpcReconciliation reconciliation =
                new RpcReconciliation(venue.queries(), rates, shared.rows(), shared.names(), true, nowNs, connectedNs);
        return reconciliation
                .run(query.orders(), shared.currency(), trading::isChild)
                .thenCompose(state -> corrections
                        .read(nowNs, listener()::onCorrection)
                        .handle((_, error) -> {
                            if (error != null) {
                                notices.add(
                                        "corrections",
                                        "cannot read corrections: "
                                                + RpcException.of(error).getMessage());
                            }
                            isReconciled = true;
                            return state;
                        }));
    }

    /** Brings the account to the wanted equity. The broker must have booked its opening balance, or would count a transfer twice. */
    CompletableFuture<?> fund(VenueState.Account funds, long wantedMicros) {
        if (position == null || position.ledgerId() < 0) {
            return CompletableFuture.completedFuture(null);
        }
        return funding.adjust(accountId, funds, wantedMicros).exceptionally(error -> {
            listener()
                    .onBreak(
                            "funds of " + client,
                            "cannot be advanced: " + RpcException.of(error).text());
            return null;
        });
    }

    /** Whether the broker could miss fills or rows of the account if a day ended now. */
    boolean isBehind() {
        return !isReady() || position == null || !isReconciled;
    }

    /** Reads the new rows, and returns the step that reports them. */
    CompletableFuture<Runnable> readLedger() {
        VenueNews.Position from = position;
        if (from == null || !isReconciled) {
            return CompletableFuture.completedFuture(() -> {});
        }
        return ledger.read(from).thenApply(log -> () -> {
            if (position == from && !log.isEmpty()) {
                listener().onNews(new VenueNews.AccountLedger(client, log));
                position = new VenueNews.Position(
                        0, log.getLast().id(), log.getLast().timestampMs());
            }
        });
    }

    @Override
    public boolean isReady() {
        return fault.isEmpty();
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public VenueListener listener() {
        return shared.main().listener();
    }

    @Override
    public boolean isListed(String symbol) {
        return shared.main().isListed(symbol);
    }

    @Override
    public void onOwnTrade(Trade trade) {
        ledger.onTrade(trade);
    }

    @Override
    public void orDisconnect(CompletableFuture<?> step) {
        step.whenComplete((_, error) -> {
            if (error != null && venue.isOpen()) {
                failure = RpcException.of(error).getMessage();
            }
        });
    }

    @Override
    public void close() {
        venue.close();
    }
}
