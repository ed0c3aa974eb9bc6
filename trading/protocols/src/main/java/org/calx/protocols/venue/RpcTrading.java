package org.calx.protocols.venue;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.ClientAccounts;
import org.calx.broker.venue.VenueListener;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.internal.rpc.OwnOrder;
import org.calx.connect.internal.rpc.Row;
import org.calx.connect.internal.rpc.RpcAdapter;
import org.calx.connect.internal.rpc.RpcOrders;
import org.calx.connect.internal.rpc.Trade;
import org.calx.connect.rpc.RpcException;
import org.calx.maker.port.Throttle;
import org.calx.model.PositionEffect;
import tools.jackson.databind.JsonNode;

/** The child orders in one account at a Calx or Deribit venue. It runs on the polling thread. */
final class RpcTrading implements ClientAccounts.Orders {
    private static final long VALID_FOR_MS = 10_000;
    private static final int MAX_KNOWN_ORDERS = 100_000;

    /** Errors that do not say whether the order was entered: no code, general and internal errors, a timeout, an unknown outcome, a known id. */
    private static final Set<Integer> UNDECIDED = Set.of(0, -32_603, -32_000, 10_001, 11_094, 13_888, 20_005, 20_021);

    /** Errors of a closed, halted or overloaded market, of a rate limit, and of a missing reference price or risk array. */
    private static final Set<Integer> UNAVAILABLE = Set.of(
            10_012, 10_019, 10_028, 10_040, 10_041, 10_047, 11_051, 13_019, 13_028, 20_001, 20_019, 20_024, 20_034,
            20_036);

    private static final int NOT_ENOUGH_FUNDS = 10_009;
    private static final int WRONG_PHASE = 20_014;

    /** The connection that it uses. */
    interface Session {
        boolean isReady();

        long nowNs();

        VenueListener listener();

        /** Whether the broker sees an instrument's market, and so may trade it. */
        boolean isListed(String symbol);

        /** Notes a child's trade for the ledger. */
        void onOwnTrade(Trade trade);

        /** Gives up the connection if the step fails. */
        void orDisconnect(CompletableFuture<?> step);
    }

    private final Session session;
    private final RpcAdapter venue;
    private final RpcRows rows;
    private final OrderNames names;
    private final Throttle throttle;
    private final boolean isCalx;

    /** The venue's id of each recent child. */
    private final LinkedHashMap<Long, String> orderIds = new LinkedHashMap<>();

    RpcTrading(Session session, RpcAdapter venue, RpcRows rows, OrderNames names, Throttle throttle, boolean isCalx) {
        this.session = session;
        this.venue = venue;
        this.rows = rows;
        this.names = names;
        this.throttle = throttle;
        this.isCalx = isCalx;
    }

    /** Takes a notice, and returns whether it was about the account's orders or trades. */
    boolean onChannel(String channel, JsonNode data) {
        if (channel.startsWith("user.trades.")) {
            Row.all(data, Trade::new).forEach(this::onTrade);
        } else if (channel.startsWith("user.orders.")) {
            Row.all(data, OwnOrder::new).forEach(this::onOrder);
        }
        return channel.startsWith("user.");
    }

    private void onOrder(OwnOrder order) {
        if (isChild(order)) {
            session.listener().onReport(rows.report(order));
        }
    }

    /** Whether it is the first order with a child's label. A second one is cancelled, and its reports must not pass for the child's. */
    boolean isChild(OwnOrder order) {
        long childId = rows.childId(order);
        if (childId == 0 || order.isRejected()) {
            return childId != 0;
        }
        String first = orderIds.computeIfAbsent(childId, _ -> order.id());
        if (orderIds.size() > MAX_KNOWN_ORDERS) {
            orderIds.pollFirstEntry();
        }
        if (!first.equals(order.id()) && order.isOpen()) {
            session.listener()
                    .onBreak(
                            "duplicate " + order.id(),
                            "rested at the venue beside order " + childId + ", and is being cancelled");
            venue.orders().cancel(order.id());
        }
        return first.equals(order.id());
    }

    private void onTrade(Trade trade) {
        if (rows.childId(trade) != 0) {
            session.onOwnTrade(trade);
            session.listener().onFill(rows.fill(trade));
        }
    }

    @Override
    public void send(ChildOrder order) {
        send(order, PositionEffect.NONE);
    }

    @Override
    public void send(ChildOrder order, PositionEffect effect) {
        String obstacle = !session.isReady()
                ? "not connected"
                : !session.isListed(order.symbol())
                        ? "not listed"
                        : throttle.tryAcquire(session.nowNs()) ? null : "rate limit";
        if (obstacle != null) {
            session.listener().onReport(VenueSettings.notSent(session.listener(), order, obstacle));
            return;
        }
        session.orDisconnect(place(order, effect).handle((result, error) -> {
            if (error == null) {
                result.trades().forEach(this::onTrade);
                onOrder(result.order());
            } else {
                onError(order, RpcException.of(error));
            }
            return null;
        }));
    }

    private CompletableFuture<RpcOrders.Result> place(ChildOrder order, PositionEffect effect) {
        String name = names.of(order.id());
        LimitOrder terms = terms(order, order.lots());
        if (isCalx) {
            return venue.orders().placeOnce(order.symbol(), terms, name, effect);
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

    private static RejectCause cause(int code) {
        return switch (code) {
            case NOT_ENOUGH_FUNDS -> RejectCause.NO_FUNDS;
            case WRONG_PHASE -> RejectCause.WRONG_PHASE;
            default -> UNAVAILABLE.contains(code) ? RejectCause.UNAVAILABLE : RejectCause.OTHER;
        };
    }

    private void onError(ChildOrder order, RpcException error) {
        if (error.isOverRate()) {
            throttle.penalize(session.nowNs());
        }
        if (isRejection(error)) {
            session.listener().onNews(new VenueNews.Rejected(order.id(), cause(error.code())));
            session.listener().onReport(new ChildReport(order.id(), ChildReport.Status.REJECTED, 0, error.text()));
        }
    }

    @Override
    public void cancel(ChildOrder order) {
        if (session.isReady() && throttle.tryAcquireUrgent(session.nowNs())) {
            venue.orders().cancelByLabel(names.of(order.id()));
        }
    }

    @Override
    public void reduce(ChildOrder order, long totalLots) {
        if (!session.isReady() || !throttle.tryAcquireUrgent(session.nowNs())) {
            return;
        }
        venue.orders()
                .editByLabel(order.symbol(), terms(order, totalLots), names.of(order.id()))
                .whenComplete((_, error) -> {
                    if (error == null) {
                        session.listener().onNews(new VenueNews.Reduced(order.id(), totalLots));
                    } else {
                        cancel(order);
                    }
                });
    }

    @Override
    public void exercise(long requestId, String symbol, long lots) {
        if (!session.isReady() || !throttle.tryAcquireUrgent(session.nowNs())) {
            session.listener()
                    .onNews(new VenueNews.NotExercised(
                            requestId, session.isReady() ? "not sent: rate limit" : "not sent: not connected"));
            return;
        }
        venue.call("private/calx.exercise", Map.of("instrument_name", symbol, "amount", lots))
                .whenComplete((_, error) -> {
                    if (error != null && isRejection(RpcException.of(error))) {
                        session.listener()
                                .onNews(new VenueNews.NotExercised(
                                        requestId, RpcException.of(error).text()));
                    }
                });
    }
}
