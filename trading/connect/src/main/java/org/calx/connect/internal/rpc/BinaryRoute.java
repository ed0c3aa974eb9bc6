package org.calx.connect.internal.rpc;

import static org.calx.connect.internal.rpc.BinaryErrors.blocked;
import static org.calx.connect.internal.rpc.BinaryErrors.error;
import static org.calx.connect.internal.rpc.BinaryErrors.rejected;

import java.math.BigDecimal;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.calx.connect.internal.FrameGate;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.rpc.RpcException;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryListener;
import org.calx.sdk.BinaryLogon;
import org.calx.sdk.BinaryOrders;
import org.calx.sdk.CalxException;
import org.calx.sdk.Credentials;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.AuctionOnly;
import org.calx.sdk.binary.CancelOnDisconnect;
import org.calx.sdk.binary.Execution;
import org.calx.sdk.binary.FrameBuffer;
import org.calx.sdk.binary.Frames;
import org.calx.sdk.binary.Instrument;
import org.calx.sdk.binary.LogonAccepted;
import org.calx.sdk.binary.Message;
import org.calx.sdk.binary.OrderAccepted;
import org.calx.sdk.binary.OrderAmended;
import org.calx.sdk.binary.OrderCancelled;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;
import org.calx.sdk.binary.TimeInForce;
import org.calx.sdk.binary.TradingStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes an {@link RpcAdapter}'s orders to a Calx gateway's binary port, and answers in the shape of JSON-RPC. Its connection ends with
 * the WebSocket's, so that no order rests or is sent without market data. If requests were unanswered, the next connection resumes their
 * session: that fences the previous gateway, and tells what became of each. None is sent again, because its price is stale by then.
 */
final class BinaryRoute implements BinaryListener {
    private static final int MAX_LABEL = 16;
    private static final int MICROS_SCALE = 6;

    /** By these words the broker knows that it may route an order again. */
    private static final String NOT_EXECUTED = "not executed";

    /** The upper half of an account's sessions. One is drawn at random, so that a standby needs no number of its own. */
    private static final int FIRST_SESSION = 64;

    /** Unanswered requests fail as lost if no gateway is there for this long. */
    private static final long RESUME_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private record Listing(int id, String symbol, long tickMicros) {}

    private static final class Order {
        Listing listing;
        String label;
        boolean isBuy;
        long priceTicks;
        long lots;
        long filledLots;
        String cancelReason;

        boolean isOpen() {
            return cancelReason == null && filledLots < lots;
        }
    }

    private final RpcAdapter.Login login;
    private final Map<String, Listing> bySymbol = new HashMap<>();
    private final Map<Integer, Listing> byId = new HashMap<>();
    private final Map<Long, Order> orders = new HashMap<>();
    private final Map<Long, CompletableFuture<Long>> waiting = new TreeMap<>();
    private final Queue<Runnable> answers = new ArrayDeque<>();
    private final Queue<Long> ended = new ArrayDeque<>();
    private final FrameBuffer checked = new FrameBuffer(Frames.MAX_LENGTH);
    private FrameGate gate;
    private BinaryOrders client;
    private CompletableFuture<Void> loggedOn = new CompletableFuture<>();
    private String fault;
    private boolean hasLongLabels;
    private int session;
    private long lostNs;

    /** The report after which the next logon resumes; 0 to start a new session. */
    private long resumeSequence;

    BinaryRoute(RpcAdapter.Login login) {
        this.login = login;
    }

    void sendThrough(FrameGate newGate) {
        gate = newGate;
    }

    boolean hasGate() {
        return gate != null;
    }

    CompletableFuture<Void> logOn(Gateway gateway, boolean cancelsOnDisconnect) {
        BinaryEndpoint endpoint = BinaryEndpoint.of(gateway.binary());
        try {
            endpoint = "wss".equals(gateway.url().getScheme()) ? endpoint.withTls(SSLContext.getDefault()) : endpoint;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        if (resumeSequence == 0) {
            session = FIRST_SESSION + ThreadLocalRandom.current().nextInt(FIRST_SESSION);
        }
        BinaryLogon logon = BinaryLogon.of(Credentials.secret(login.key(), login.secret()), session)
                .after(resumeSequence)
                .withCancelOnDisconnect(
                        cancelsOnDisconnect ? CancelOnDisconnect.ON : CancelOnDisconnect.OFF, Duration.ZERO);
        client = new BinaryOrders(endpoint, logon, this);
        loggedOn = new CompletableFuture<>();
        return loggedOn;
    }

    /** Whether it takes a request with this label. After one that is too long, all go by the WebSocket, so that none overtakes another. */
    boolean takes(String label) {
        hasLongLabels |= label.length() > MAX_LABEL;
        return !hasLongLabels && client != null && client.isLoggedOn();
    }

    /** Completes futures after all reports at hand, so that they show the latest state. @return why the connection is lost, or null */
    String poll(long nowNs) {
        try {
            if (client != null) {
                client.poll();
            } else if (resumeSequence != 0 && nowNs - lostNs >= RESUME_TIMEOUT_NS) {
                abandonSession();
            }
        } catch (CalxException e) {
            fault = e.getMessage();
            abandonSession();
        }
        while (!answers.isEmpty()) {
            answers.remove().run();
        }
        // The answer to a request may come in a later poll than the end of its order.
        while (!ended.isEmpty() && (waiting.isEmpty() || ended.size() > Short.MAX_VALUE)) {
            orders.remove(ended.remove());
        }
        return fault;
    }

    /** Ends the connection. Requests without an answer wait for the next logon. */
    void drop(long nowNs) {
        if (client != null) {
            lostNs = resumeSequence == 0 ? nowNs : lostNs;
            resumeSequence = waiting.isEmpty() ? 0 : client.sequence();
            client.abort();
        }
        client = null;
        fault = null;
        if (resumeSequence == 0) {
            abandonSession();
        }
        loggedOn.completeExceptionally(RpcException.lost("binary"));
    }

    private void abandonSession() {
        endResume(RpcException.lost("binary"));
    }

    /** Fails the requests of earlier connections that still have no answer. */
    private void endResume(RpcException error) {
        resumeSequence = 0;
        waiting.values().forEach(answer -> answers.add(() -> answer.completeExceptionally(error)));
        waiting.clear();
    }

    void close() {
        if (client != null) {
            client.close();
        }
    }

    CompletableFuture<RpcOrders.Result> place(
            String symbol, LimitOrder terms, String label, String clientOrderId, int quoteGroup) {
        Listing listing = bySymbol.get(symbol);
        if (listing == null) {
            return rejected(13_020, "not_found", symbol + " is not listed");
        }
        if (hasGate()) {
            gate.prepare(listing.id(), 0);
        }
        return send(() -> client.newOrder()
                        .instrumentId(listing.id())
                        .side(terms.isBuy() ? Side.BUY : Side.SELL)
                        .priceTicks(ticks(terms.price(), listing))
                        .quantityLots(terms.amount().longValueExact())
                        .displayLots(terms.displayAmount().longValueExact())
                        .minimumLots(terms.minAmount().longValueExact())
                        .postOnly(terms.isPostOnly())
                        .auctionOnly(terms.life() == LimitOrder.Life.AT_CLOSE ? AuctionOnly.CLOSING : AuctionOnly.NONE)
                        .timeInForce(
                                switch (terms.life()) {
                                    case DAY -> TimeInForce.DAY;
                                    case GOOD_TILL_CANCELLED, AT_CLOSE -> TimeInForce.GOOD_TIL_CANCELLED;
                                    case IMMEDIATE_OR_CANCEL -> TimeInForce.IMMEDIATE_OR_CANCEL;
                                    case FILL_OR_KILL -> TimeInForce.FILL_OR_KILL;
                                })
                        .quoteGroup(quoteGroup)
                        .clientOrderId(clientOrderId)
                        .label(label))
                .thenApply(this::result);
    }

    CompletableFuture<RpcOrders.Result> edit(long orderId, LimitOrder terms) {
        Order order = orders.get(orderId);
        if (order == null) {
            return rejected(11_044, "not_open_order", "the order is not open");
        }
        if (hasGate()) {
            gate.prepare(order.listing.id(), orderId);
        }
        return send(() -> client.amendOrder()
                        .orderId(orderId)
                        .priceTicks(ticks(terms.price(), order.listing))
                        .quantityLots(terms.amount().longValueExact())
                        .postOnly(terms.isPostOnly()))
                .thenApply(_ -> result(orderId));
    }

    /** The id of an open order with this label, or 0. */
    long find(String label) {
        return orders.entrySet().stream()
                .filter(order ->
                        order.getValue().isOpen() && order.getValue().label.equals(label))
                .mapToLong(Map.Entry::getKey)
                .findAny()
                .orElse(0);
    }

    CompletableFuture<RpcOrders.Result> cancel(long orderId) {
        return send(() -> client.cancelOrder().orderId(orderId)).thenApply(_ -> result(orderId));
    }

    /** @param label empty for all */
    CompletableFuture<?> cancelAll(String label) {
        return send(() -> client.massCancel().label(label));
    }

    private CompletableFuture<Long> send(Supplier<Message<?>> draft) {
        if (!client.canSend()) {
            return rejected(10_047, "matching_engine_queue_full", "too many requests are unanswered");
        }
        Message<?> request;
        try {
            request = draft.get();
        } catch (ArithmeticException | IllegalArgumentException e) {
            return rejected(-32_602, "invalid_params", "needs whole ticks and lots, and ASCII: " + e.getMessage());
        }
        if (hasGate()) {
            checked.clear();
            request.copyTo(checked);
            Frames.shorten(checked.buffer(), 0);
            Optional<String> reason = gate.check(checked.buffer().array(), Frames.length(checked.buffer(), 0));
            if (reason.isPresent()) {
                return blocked(reason.get());
            }
        }
        CompletableFuture<Long> answer = new CompletableFuture<>();
        waiting.put(client.send(), answer);
        client.flush();
        return answer;
    }

    private static long ticks(BigDecimal price, Listing listing) {
        return price.movePointRight(MICROS_SCALE)
                .divide(BigDecimal.valueOf(listing.tickMicros()))
                .longValueExact();
    }

    /** Fills come by the WebSocket's channel. A repeated client order id may name an order that has ended, whose outcome is then unknown. */
    private RpcOrders.Result result(long orderId) {
        Order order = orders.get(orderId);
        if (order == null) {
            throw RpcException.lost("binary");
        }
        ObjectNode row = JsonNodeFactory.instance
                .objectNode()
                .put("order_id", Long.toString(orderId))
                .put("instrument_name", order.listing.symbol())
                .put("label", order.label)
                .put("direction", order.isBuy ? "buy" : "sell")
                .put("order_state", order.isOpen() ? "open" : order.cancelReason == null ? "filled" : "cancelled")
                .put("cancel_reason", Objects.requireNonNullElse(order.cancelReason, ""))
                .put("price", BigDecimal.valueOf(order.priceTicks * order.listing.tickMicros(), MICROS_SCALE))
                .put("amount", BigDecimal.valueOf(order.lots))
                .put("filled_amount", BigDecimal.valueOf(order.filledLots));
        return new RpcOrders.Result(new OwnOrder(row), List.of());
    }

    @Override
    public void onLogonAccepted(LogonAccepted message) {
        endResume(error(BinaryOrders.NOT_APPLIED, NOT_EXECUTED, "its connection was lost"));
        answers.add(() -> loggedOn.complete(null));
    }

    @Override
    public void onDisconnected(String reason) {
        if (resumeSequence != 0 && client.sequence() == 0) {
            // This gateway lacks the reports. The client logs on again, and gets the open orders.
            abandonSession();
        } else {
            fault = reason;
        }
    }

    @Override
    public void onReset() {
        orders.clear();
    }

    @Override
    public void onInstrument(Instrument message) {
        Listing listing = new Listing(message.instrumentId(), message.symbol(), message.tickMicros());
        byId.put(listing.id(), listing);
        bySymbol.compute(listing.symbol(), (_, _) -> message.status() == TradingStatus.EXPIRED ? null : listing);
    }

    @Override
    public void onOrderAccepted(OrderAccepted message) {
        Order order = new Order();
        order.listing = byId.get(message.instrumentId());
        order.label = message.label();
        order.isBuy = message.side() == Side.BUY;
        order.priceTicks = message.priceTicks();
        order.lots = message.quantityLots();
        order.filledLots = message.filledLots();
        if (order.listing != null) {
            orders.put(message.orderId(), order);
        }
    }

    @Override
    public void onOrderAmended(OrderAmended message) {
        if (orders.get(message.orderId()) instanceof Order order) {
            order.priceTicks = message.priceTicks();
            order.lots = message.quantityLots();
        }
    }

    @Override
    public void onExecution(Execution message) {
        if (orders.get(message.orderId()) instanceof Order order && order.listing.id() == message.instrumentId()) {
            order.filledLots += message.quantityLots();
            if (!order.isOpen()) {
                ended.add(message.orderId());
            }
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelled message) {
        if (orders.get(message.orderId()) instanceof Order order) {
            order.cancelReason = String.valueOf(message.reason()).toLowerCase(Locale.ROOT);
            ended.add(message.orderId());
        }
    }

    @Override
    public void onApplied(Applied message) {
        long orderId = message.orderId();
        if (waiting.remove(message.request()) instanceof CompletableFuture<Long> answer) {
            answers.add(() -> answer.complete(orderId));
        }
    }

    @Override
    public void onRejected(Rejected message) {
        String name = message.code() == BinaryOrders.NOT_APPLIED ? NOT_EXECUTED : "rejected";
        RpcException error = error(message.code(), name, message.text());
        if (waiting.remove(message.request()) instanceof CompletableFuture<Long> answer) {
            answers.add(() -> answer.completeExceptionally(error));
        }
    }
}
