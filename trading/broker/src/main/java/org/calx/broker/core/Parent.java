package org.calx.broker.core;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.evidence.Decision;
import org.calx.broker.internal.Conditions;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Parameters;
import org.calx.broker.routing.Strategy;
import org.calx.broker.setup.Setup;
import org.calx.model.PositionEffect;
import org.calx.model.Side;

/** A client's order. */
final class Parent {
    static final String NO_PRICE = "not sent: no venue shows a price and size that fit the order";

    /** A new quantity and limit, which apply once no live child conflicts with them. */
    record Replacement(String clientOrderId, long lots, long limitMicros) {}

    /** A maker's answer, at the venue's price. */
    record Quote(Listing listing, String id, long venueMicros, long lots) {}

    /** The market's running sums at one moment. */
    record Snapshot(long timeNs, long markMicros, long volumeLots, double volumeTimesPrice, double timeTimesPrice) {
        static Snapshot of(Market market, long nowNs) {
            return new Snapshot(
                    nowNs, market.markMicros, market.volumeLots, market.volumeTimesPrice, market.timeTimesPrice(nowNs));
        }
    }

    final Client client;
    final Market market;
    final OrderRequest request;
    final Side side;
    final Strategy strategy;
    final Parameters parameters;

    final Snapshot arrival;

    final Conditions conditions;
    final PositionEffect effect;

    final List<Child> children = new ArrayList<>();
    final List<Child> live = new ArrayList<>();
    final List<Quote> quotes = new ArrayList<>();
    /** When it may go again to a venue that has rejected it, by venue. */
    final Map<String, Long> pausedUntilNs = new HashMap<>(0);
    /** The replacements that brought a new id, by that id. */
    final Map<String, Input.Replace> replaces = new HashMap<>();

    final List<Decision> recentDecisions = new ArrayList<>();
    /** The accounts that share it; the client's own unless it is allocated. */
    List<Client> owners;

    /** The orders that are being cancelled to make way for this close. */
    List<Parent> displaced = List.of();
    /** The orders in a spread's legs; see {@link Spreads}. */
    final List<Parent> legs = new ArrayList<>();
    /** The order of which this is a leg, or null. */
    Parent spread;
    /** A leg's lots for one lot of its spread. */
    long ratio;

    Setup.Charges charges;

    long id;
    String clientOrderId;
    long lots;
    /** The client's limit, or 0. */
    long limitMicros;
    /** The worst price for the client: its limit, or the edge of its price band. */
    long worstMicros;

    long filledLots;
    /** At the client's prices. */
    long valueMicros;

    long commissionMicros;
    /** What venues have taken back of the filled lots, and what their corrections have taken off the value. */
    long bustedLots;

    long correctedMicros;
    Replacement replacement;
    /** Why it is being cancelled, or empty. */
    String cancelReason = "";
    /** Why it was not sent when it was last due, or empty. */
    String unsentReason = "";
    /** Whether it has passed the account's checks only because it reduces or hedges a position. */
    boolean reliesOnPosition;

    /** The trigger of a stop, or 0. */
    long triggerMicros;

    /** Whether it is a stop that no trade has reached. */
    boolean awaitsTrigger;

    /** Since when it has looked for liquidity. */
    long startedNs;

    /** Whether the deadline has passed and the rest is swept. */
    boolean sweeping;

    boolean quotesRequested;
    long notBeforeNs;
    int rejectsInARow;
    /** Whether a venue has accepted a child at the present limit. */
    boolean wasAccepted;
    /** The trading day on which it was accepted; see {@link DayEnd#session}. */
    long session;
    /** Each owner's claim to an odd lot; empty if the earlier account wins. */
    List<Long> bias = List.of();

    /** Null while it is open. */
    Snapshot end;

    Parent(Client client, Market market, OrderRequest request, Strategy strategy, Parameters parameters, long nowNs) {
        this.client = client;
        this.market = market;
        this.request = request;
        this.strategy = strategy;
        this.parameters = parameters;
        side = request.side();
        charges = client.terms.charges();
        arrival = Snapshot.of(market, nowNs);
        triggerMicros = Parameters.triggerMicros(request.parameters());
        conditions = Parameters.conditions(request.parameters());
        effect = OrderConditions.effect(request, conditions);
        awaitsTrigger = triggerMicros > 0;
        startedNs = nowNs;
        clientOrderId = request.clientOrderId();
        lots = request.lots();
        limitMicros = request.limitPriceMicros();
    }

    boolean isAllocated() {
        return !parameters.allocation().isEmpty();
    }

    long netLots() {
        return filledLots - bustedLots;
    }

    long netValueMicros() {
        return valueMicros - correctedMicros;
    }

    /** Each owner's part of these lots. */
    long[] shares(long totalLots) {
        return isAllocated() ? OddLots.split(totalLots, parameters.allocation(), bias) : new long[] {totalLots};
    }

    /** Whether it ends after its first try. A price limits a market or stop-market order, but does not make it rest. */
    boolean isImmediate() {
        boolean isMarket = "market".equals(request.parameters().get("type"))
                || triggerMicros > 0 && request.limitPriceMicros() == 0;
        boolean isOneTry = market.isSpread && (limitMicros == 0 || how() == Strategy.How.ALL_OR_NONE);
        return parameters.immediateOrCancel() || isOneTry || isMarket && limitMicros > 0;
    }

    boolean isDayOrder() {
        return "day".equals(request.parameters().get("time_in_force")) || closesToday();
    }

    boolean mustClose() {
        return effect.closes() || conditions.isReduceOnly();
    }

    /** Whether its minimum has still to fill. */
    boolean awaitsMinimum() {
        return conditions.minLots() > 0 && filledLots == 0;
    }

    boolean closesToday() {
        return effect == PositionEffect.CLOSE_TODAY;
    }

    /** A buy stop triggers at or above its price, and a sell stop at or below it. */
    void onTrade(long nowNs, long priceMicros) {
        if (awaitsTrigger && side.sign() * (priceMicros - triggerMicros) >= 0) {
            awaitsTrigger = false;
            startedNs = nowNs;
        } else if (awaitsTrigger && conditions.trailMicros() > 0) {
            triggerMicros = cap(triggerMicros, trailing(priceMicros));
            worstMicros = Intake.worstMicros(this, limitMicros);
        }
    }

    /** A trailing stop's trigger at a price, rounded away from it. */
    long trailing(long priceMicros) {
        long tick = market.instrument().tickMicros();
        return side.sign() * Math.ceilDiv(side.sign() * priceMicros + conditions.trailMicros(), tick) * tick;
    }

    /** The lots that an owner may still be booked. Allocated orders are booked only when they end. */
    long unbookedLots(Client owner) {
        if (spread != null) {
            return ratio * (spread.filledLots + spread.unbookedLots(owner)) - filledLots;
        }
        long most = replacement == null ? lots : Math.max(lots, replacement.lots());
        return isAllocated() ? shares(most - bustedLots)[owners.indexOf(owner)] : most - filledLots;
    }

    /** An owner's part of the fills that wait for allocation. */
    long unallocatedLots(Client owner) {
        return isAllocated() ? shares(netLots())[owners.indexOf(owner)] : 0;
    }

    /** The P&amp;L of those lots at the mark, in the instrument's currency. */
    long unallocatedFloatingMicros(Client owner) {
        long own = unallocatedLots(owner);
        if (own == 0) {
            return 0;
        }
        long marked = Amounts.value(market.instrument(), netLots(), market.markMicros);
        return Amounts.floor(side.sign() * (marked - netValueMicros()), own, netLots());
    }

    /** The lots that are at venues, known or not. */
    long committedLots() {
        long sum = 0;
        for (Child child : live) {
            sum += child.openLots();
        }
        return sum;
    }

    long deadlineNs() {
        return arrival.timeNs() + parameters.durationNs();
    }

    Strategy.Where where() {
        return sweeping ? Strategy.Where.LADDER : strategy.where();
    }

    Strategy.How how() {
        return sweeping ? Strategy.How.TAKE : strategy.how();
    }

    /** The worst price at a venue, which leaves room for the markup. */
    long venueLimitMicros() {
        long divisor = Amounts.MILLION + side.sign() * charges.markupPpm();
        return side.sign() * Amounts.floor(side.sign() * worstMicros, Amounts.MILLION, divisor);
    }

    /** Whether an order of this side with a limit trades at a price. */
    boolean reaches(long atMicros, long priceMicros) {
        return side.sign() * (atMicros - priceMicros) >= 0;
    }

    /** Whether it is a stop, which stays open for as long as the broker holds it back. */
    boolean isKeptStop(State state) {
        return state.hasIndependentOrders && triggerMicros > 0;
    }

    /** The less aggressive of two prices. */
    long cap(long priceMicros, long capMicros) {
        return side == Side.BUY ? Math.min(priceMicros, capMicros) : Math.max(priceMicros, capMicros);
    }

    /** Ends an order that has found nothing, and adds what kept it from the venues. */
    void giveUp(String reason) {
        stop(unsentReason.isEmpty() || NO_PRICE.equals(unsentReason) ? reason : reason + "; " + unsentReason);
    }

    void stop(String reason) {
        cancelReason = cancelReason.isEmpty() ? reason : cancelReason;
        if (spread != null) {
            spread.stop(reason);
        }
    }

    OrderView view() {
        long unknown = 0;
        for (Child child : live) {
            unknown += child.status == Child.Status.UNKNOWN ? child.openLots() : 0;
        }
        OrderView.Status status = end == null
                ? (cancelReason.isEmpty() ? OrderView.Status.OPEN : OrderView.Status.CANCELLING)
                : (filledLots == lots ? OrderView.Status.FILLED : OrderView.Status.CANCELLED);
        return new OrderView(
                id,
                client.name(),
                clientOrderId,
                market.name(),
                side,
                lots,
                limitMicros,
                strategy.label(),
                status,
                filledLots,
                committedLots() - unknown,
                unknown,
                Amounts.averagePrice(market.instrument(), filledLots, valueMicros),
                commissionMicros,
                status == OrderView.Status.FILLED ? "" : status == OrderView.Status.OPEN ? unsentReason : cancelReason,
                arrival.timeNs());
    }
}
