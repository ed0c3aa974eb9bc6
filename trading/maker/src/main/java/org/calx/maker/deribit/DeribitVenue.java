package org.calx.maker.deribit;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.calx.maker.Decision;
import org.calx.maker.EmergencyLine;
import org.calx.maker.Limit;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture;
import org.calx.maker.ProtectionMirror;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Port;
import org.calx.maker.port.PortDoor;
import org.calx.maker.port.QuoteRequest;
import org.calx.maker.port.Tap;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/**
 * A venue that speaks Deribit's JSON-RPC. When its connection is lost, the venue cancels what was entered on it, and this opens another one and
 * asks for all orders, positions, money and missed trades before it is {@link #isReady ready} again.
 */
public final class DeribitVenue implements Port {
    private static final int HEARTBEAT_SECONDS = 10;
    private static final long ASK_AFTER_NS = 500_000_000;
    private static final long LOST_AFTER_NS = 10_000_000_000L;
    private static final long LIST_EVERY_NS = 60_000_000_000L;
    /** A whole chain has thousands, which would be too long a message. */
    private static final int CHANNELS_AT_ONCE = 400;

    /**
     * Where the venue is, and the key to it.
     *
     * @param url of its WebSocket, {@code ws} or {@code wss}
     * @param clientId the key's public part
     * @param secret never printed
     */
    public record Access(URI url, String clientId, String secret) implements PortDoor {
        @Override
        public Port open(List<String> products, Tap tap) {
            return new DeribitVenue(this, products, tap);
        }

        @Override
        public boolean admitsTwo() {
            return true;
        }

        @Override
        public EmergencyLine openForPanic(List<String> products) {
            return new DeribitLine(this, products);
        }

        /** As {@code public/auth} takes them. */
        Map<String, String> credentials() {
            return Map.of("grant_type", "client_credentials", "client_id", clientId, "client_secret", secret);
        }

        @Override
        public Set<Limit.Kind> untold() {
            return Set.of(Limit.Kind.SELF_TRADES);
        }

        @Override
        public String toString() {
            return url + " as " + clientId;
        }
    }

    private final Access access;
    private final RpcSocket socket;
    private final OwnOrders orders;
    private final Market market;
    private boolean isSynchronised;
    private boolean wasLetIn;
    private CompletableFuture<?> cleared = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);
    private VenueRefusal refusal;
    private long nowNs;
    private long listedNs;

    /** One that has sent nothing. @param products base currencies of those whose options are looked at */
    public DeribitVenue(Access access, List<String> products) {
        this(access, products, Tap.NONE);
    }

    private DeribitVenue(Access access, List<String> products, Tap tap) {
        this.access = access;
        long startMs = tap.keep("start", System.currentTimeMillis());
        socket = new RpcSocket(access, tap, new Messages());
        orders = new OwnOrders(socket, "maker-" + Long.toString(startMs, 36) + "-", this::listed);
        market = new Market(products, orders, startMs);
    }

    private Listed listed(int instrumentId) {
        return market.byId(instrumentId);
    }

    /** @throws VenueRefusal if the venue does not let it in */
    @Override
    public int poll(long newNowNs) {
        nowNs = newNowNs;
        orders.setTime(nowNs);
        market.protection.setTime(nowNs);
        int work = socket.poll(nowNs);
        if (refusal != null) {
            throw refusal;
        }
        if (socket.isOpen()) {
            if (nowNs - socket.heardNs() >= LOST_AFTER_NS) {
                socket.lose(nowNs);
            } else if (isSynchronised && nowNs - listedNs >= LIST_EVERY_NS) {
                list();
            }
        }
        return work;
    }

    private void signIn() {
        socket.call("public/auth", access.credentials())
                .thenCompose(_ -> socket.call("public/set_heartbeat", Map.of("interval", HEARTBEAT_SECONDS)))
                .thenCompose(_ -> socket.call("private/enable_cancel_on_disconnect", Map.of("scope", "connection")))
                .thenCompose(_ -> list())
                .thenCompose(_ -> synchronise())
                .whenComplete((_, error) -> {
                    isSynchronised = error == null;
                    wasLetIn |= isSynchronised;
                    if (error != null && socket.isOpen()) {
                        refuse(error);
                    }
                });
    }

    /** Who was let in once tries again: the venue may be starting. */
    private void refuse(Throwable error) {
        if (wasLetIn) {
            socket.lose(nowNs);
        } else {
            refusal = new VenueRefusal(access + ": " + cause(error).getMessage(), error);
        }
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }

    /** Asks what is listed, and listens to what is new. */
    private CompletableFuture<?> list() {
        listedNs = nowNs;
        return socket.call("public/get_instruments", Map.of("currency", "any"))
                .thenCompose(rows -> subscribe(market.list(rows)));
    }

    private CompletableFuture<?> subscribe(List<String> channels) {
        int some = Math.min(channels.size(), CHANNELS_AT_ONCE);
        return some == 0
                ? CompletableFuture.completedFuture(null)
                : socket.call("private/subscribe", Map.of("channels", channels.subList(0, some)))
                        .thenCompose(_ -> subscribe(channels.subList(some, channels.size())));
    }

    /** Asks for everything that is ours. The channels are subscribed by now, so that nothing is missed in between. */
    private CompletableFuture<?> synchronise() {
        Map<String, String> money = Map.of("currency", market.currency());
        return socket.call("private/get_open_orders", Map.of())
                .thenAccept(market::setOrders)
                .thenCompose(_ -> socket.call("private/get_positions", Map.of("currency", "any")))
                .thenAccept(market::setPositions)
                .thenCompose(_ -> socket.call("private/get_account_summary", money))
                .thenAccept(market::setMoney)
                .thenCompose(_ -> socket.call("private/get_user_trades_by_currency", market.missedTrades()))
                .thenAccept(market::addMissedTrades);
    }

    @Override
    public boolean begin(long newNowNs) {
        if (isSynchronised) {
            cleared = cancelAll();
        }
        return isSynchronised;
    }

    @Override
    public void keepAlive(long newNowNs) {
        if (isSynchronised && cleared.isCompletedExceptionally()) {
            cleared = cancelAll();
        }
        if (isSynchronised && newNowNs - socket.heardNs() >= ASK_AFTER_NS && asked.isDone()) {
            asked = socket.call("public/test", Map.of());
        }
    }

    @Override
    public boolean isReady() {
        return isSynchronised && cleared.isDone() && !cleared.isCompletedExceptionally();
    }

    @Override
    public long heardNs() {
        return socket.heardNs();
    }

    @Override
    public Picture take(long ageNs) {
        return market.picture(ageNs, false).with(market.vitals(orders.replies()));
    }

    @Override
    public Picture takeFutures(long ageNs) {
        return market.picture(ageNs, true).with(market.vitals(orders.replies()));
    }

    @Override
    public ProtectionMirror protection() {
        return market.protection;
    }

    @Override
    public long bestTicks(int futureId, Side side) {
        return market.byId(futureId).bestTicks(side);
    }

    @Override
    public ListedInstrument instrument(int instrumentId) {
        return market.byId(instrumentId);
    }

    @Override
    public Picture.Quote quoted(int instrumentId, Side side) {
        return orders.quoted(instrumentId, side);
    }

    @Override
    public void quote(int instrumentId, Side side, long priceTicks, long lots) {
        orders.quote(instrumentId, side, priceTicks, lots);
    }

    @Override
    public List<QuoteRequest> requests() {
        return market.requests.drain();
    }

    @Override
    public void take(Decision.Take decision) {
        orders.take(market.byId(decision.instrumentId()), decision.side(), decision.limitTicks(), decision.lots());
    }

    @Override
    public boolean isBusy(int instrumentId, Side side) {
        return orders.isBusy(instrumentId, side);
    }

    @Override
    public CompletableFuture<?> cancelAll() {
        return socket.call("private/cancel_all", Map.of());
    }

    @Override
    public void close() {
        socket.close();
    }

    private final class Messages implements RpcSocket.Reader {
        @Override
        public void onOpen() {
            market.forgetChannels();
            signIn();
        }

        @Override
        public void onLost() {
            isSynchronised = false;
        }

        @Override
        public void onNotice(String method, JsonNode params) {
            if ("heartbeat".equals(method)) {
                if ("test_request".equals(params.path("type").asString(""))) {
                    socket.call("public/test", Map.of());
                }
            } else {
                market.tell(params.path("channel").asString(""), params.path("data"));
            }
        }
    }
}
