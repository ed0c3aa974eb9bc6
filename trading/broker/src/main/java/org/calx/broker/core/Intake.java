package org.calx.broker.core;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.OrderView;
import org.calx.broker.internal.Conditions;
import org.calx.broker.internal.orders.LimitPrice;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Parameters;
import org.calx.broker.routing.Strategy;

/** Accepts, cancels and replaces clients' orders. A rejection changes nothing. */
final class Intake {
    private static final int MAX_ID_LENGTH = 64;

    private final State state;
    private final Credit credit;
    private final Booking booking;
    private final Router router;

    Intake(State state, Credit credit, Booking booking, Router router) {
        this.state = state;
        this.credit = credit;
        this.booking = booking;
        this.router = router;
    }

    OrderView submit(Client client, OrderRequest request) {
        checkId(request.clientOrderId());
        Parent earlier = client.orders.get(request.clientOrderId());
        if (earlier != null && earlier.request.equals(request)) {
            return earlier.view();
        }
        OrderView ended = client.earlierOrders.get(request.clientOrderId());
        if (ended != null && isRepeat(request, ended)) {
            return ended;
        }
        checkUnused(client, request.clientOrderId());
        Parent parent = draft(client, request);
        List<Parent> legs = parent.where() == Strategy.Where.SUBSTITUTE
                ? new Substitution(state, this, router).cheaperLegs(parent)
                : List.of();
        boolean substituted = !legs.isEmpty() && tryReserve(legs);
        if (parent.market.isSpread) {
            Spreads.addLegs(parent, this);
            parent.legs.forEach(leg -> checkUnused(client, leg.clientOrderId));
            reserve(parent.legs);
        } else if (!substituted) {
            reserveOrGoAhead(parent);
        }
        accept(parent);
        parent.legs.forEach(this::accept);
        if (substituted) {
            parent.stop(legs.stream()
                    .map(leg -> leg.clientOrderId)
                    .collect(Collectors.joining(", ", "substituted by ", "")));
            legs.forEach(this::accept);
            legs.forEach(router::work);
        }
        router.work(parent);
        return parent.view();
    }

    /** A checkpoint keeps an order's last terms, but not its parameters. */
    private static boolean isRepeat(OrderRequest request, OrderView order) {
        return order.instrument().equals(request.instrument())
                && order.side() == request.side()
                && order.lots() == request.lots()
                && order.limitPriceMicros() == request.limitPriceMicros();
    }

    /** An order whose terms are valid, and which nothing knows yet. */
    Parent draft(Client client, OrderRequest request) {
        Market market = state.market(request.instrument());
        State.require(
                request.side() != null && request.strategy() != null && request.parameters() != null,
                "the order is incomplete");
        Strategy strategy = State.found(
                Strategy.named(request.strategy()).orElse(null),
                BrokerException.Reason.UNKNOWN_STRATEGY,
                "strategy ",
                request.strategy());
        // The journal holds rejected requests too, and these must stay rejected.
        State.require(
                !state.isLegacy
                        || !"day".equals(request.parameters().get("time_in_force"))
                                && !request.parameters().containsKey("position_effect"),
                "the parameter is unknown");
        State.require(
                state.laterPolicy != null
                        || !request.parameters().containsKey("trigger_price")
                                && !request.parameters().containsKey("type")
                                && Collections.disjoint(request.parameters().keySet(), Conditions.KEYS)
                                && !Set.of("open", "close_today")
                                        .contains(Objects.toString(
                                                request.parameters().get("position_effect"))),
                "the parameter is unknown");
        Parameters parameters;
        try {
            parameters = Parameters.parse(strategy, request.parameters());
        } catch (IllegalArgumentException e) {
            throw new BrokerException(BrokerException.Reason.INVALID_REQUEST, e.getMessage());
        }
        Parent parent = new Parent(client, market, request, strategy, parameters, state.nowNs);
        if (market.isSpread) {
            Spreads.check(parent);
            market.remark(state.nowNs);
        }
        OrderConditions.resolve(state, parent);
        checkTerms(parent, parent.lots, parent.limitMicros);
        OrderConditions.checkEffect(state, parent);
        checkStrategy(parent);
        parent.worstMicros = worstMicros(parent, parent.limitMicros);
        parent.owners =
                parent.isAllocated() ? owners(client, parameters.allocation().keySet()) : List.of(client);
        State.require(
                !parent.isAllocated()
                        || Stream.concat(Stream.of(client), parent.owners.stream())
                                .noneMatch(owner -> VenueAccounts.hasOwn(owner, market)),
                "an order cannot be allocated by or to a client with an account of its own at the venue");
        parent.bias = parent.isAllocated() && !state.isLegacy ? state.oddLots.bias(parent) : List.of();
        return parent;
    }

    private List<Client> owners(Client manager, Set<String> names) {
        for (String name : names) {
            Client owner = state.clients.get(name);
            State.require(
                    owner == manager || owner != null && owner.terms.manager().equals(manager.name()),
                    manager.name() + " does not manage an account " + name);
        }
        return names.stream().map(state::client).toList();
    }

    private void checkTerms(Parent parent, long lots, long limitMicros) {
        long tick = parent.market.instrument().tickMicros();
        State.require(lots > 0, "lots must be positive");
        if (limitMicros < 0 && !parent.market.isSpread || LimitPrice.micros(limitMicros) % tick != 0) {
            State.require(
                    false,
                    "the limit price must be a " + (parent.market.isSpread ? "" : "positive ") + "multiple of "
                            + Credit.amount(tick));
        }
        if (parent.triggerMicros % tick != 0) {
            State.require(false, "trigger_price must be a multiple of " + Credit.amount(tick));
        }
        State.require(limitMicros > 0 || parent.strategy != Strategy.LURK, "lurk needs a limit price");
        checkTradable(parent.market);
        if (parent.market.markMicros == 0 && !parent.market.isOption() && !parent.market.isSpread) {
            throw new BrokerException(
                    BrokerException.Reason.NO_PRICE, "no venue has shown a price for " + parent.market.name());
        }
        credit.checkTerms(parent, lots, limitMicros);
        parent.legs.forEach(leg -> checkTerms(leg, leg.ratio * lots, 0));
    }

    static void checkTradable(Market market) {
        if (market.expiry() != null) {
            throw new BrokerException(BrokerException.Reason.UNKNOWN_INSTRUMENT, market.name() + " has expired");
        }
        if (market.isComposed) {
            State.require(
                    !market.parts.isEmpty() && market.parts.stream().allMatch(part -> part.market().hasPortfolioMargin),
                    market.name() + " has a part that the broker does not take from the venue");
            market.parts.forEach(part -> checkTradable(part.market()));
        }
        if (market.hasPortfolioMargin && market.risk == null && !market.isSpread) {
            throw new BrokerException(
                    BrokerException.Reason.NO_PRICE, "no venue has given the margin of " + market.name() + " yet");
        }
        for (Listing listing : market.listings) {
            if (listing.fault.isEmpty()) {
                return;
            }
        }
        for (Listing listing : market.listings) {
            State.require(false, market.name() + " at " + listing.route.name() + " " + listing.fault);
        }
    }

    private static void checkStrategy(Parent parent) {
        Market market = parent.market;
        boolean possible = false;
        for (Listing listing : market.listings) {
            possible |= Survey.suits(parent, listing.route);
        }
        if (!possible) {
            String venue = parent.parameters.venue();
            State.require(
                    false,
                    "no venue " + (venue.isEmpty() ? "" : venue + " ") + "offers " + parent.strategy.label() + " for "
                            + market.name());
        }
        State.require(
                parent.strategy != Strategy.VWAP
                        || !market.product.volumeCurve().isEmpty(),
                "vwap needs the instrument's volume-curve");
        State.require(
                parent.parameters.decisionPriceMicros() / 10 <= Math.abs(market.markMicros),
                "decision_price is more than ten times the mark");
    }

    /** The limit, or for a market order the edge of the client's price band, which for a stop is around its trigger. */
    static long worstMicros(Parent parent, long limitMicros) {
        if (limitMicros != 0) {
            return LimitPrice.micros(limitMicros);
        }
        long mark = parent.triggerMicros > 0 ? parent.triggerMicros : parent.market.markMicros;
        // An option's price can double on a small move of its future, so its band is measured on the strike.
        long base = parent.market.isOption() ? parent.market.series.strikeMicros() : mark;
        if (parent.market.isSpread) {
            base = parent.market.parts.getFirst().market().markMicros;
        }
        long edge = mark
                + parent.side.sign()
                        * Amounts.floor(base, parent.client.terms.limits().priceBandPpm(), Amounts.MILLION);
        return parent.market.isSpread ? edge : Math.max(1, edge);
    }

    private void reserve(List<Parent> parents) {
        parents.forEach(parent -> parent.owners.forEach(owner -> owner.open.add(parent)));
        try {
            parents.forEach(this::checkAccounts);
        } catch (BrokerException e) {
            parents.forEach(parent -> parent.owners.forEach(owner -> owner.open.remove(parent)));
            throw e;
        }
    }

    private void reserveOrGoAhead(Parent parent) {
        try {
            reserve(List.of(parent));
        } catch (BrokerException e) {
            List<Parent> others = Exits.displaceable(state, parent);
            if (others.isEmpty()) {
                throw e;
            }
            List<Parent> open = parent.client.open;
            List<Parent> before = List.copyOf(open);
            open.removeAll(others);
            try {
                reserve(List.of(parent));
            } finally {
                open.removeAll(before);
                open.addAll(0, before);
            }
            parent.displaced = others;
            others.forEach(other -> other.stop("made way for the closing order " + parent.clientOrderId));
            others.forEach(router::work);
        }
    }

    private void checkAccounts(Parent parent) {
        boolean relies = false;
        for (Client owner : parent.owners) {
            relies |= credit.checkAccount(owner, parent);
        }
        parent.reliesOnPosition |= relies;
    }

    private boolean tryReserve(List<Parent> legs) {
        try {
            legs.forEach(leg -> checkUnused(leg.client, leg.clientOrderId));
            reserve(legs);
            return true;
        } catch (BrokerException _) {
            return false;
        }
    }

    private void accept(Parent parent) {
        parent.id = state.nextId();
        parent.session = DayEnd.session(state, parent.market);
        state.oddLots.onAccepted(parent);
        state.parents.put(parent.id, parent);
        parent.client.orders.put(parent.clientOrderId, parent);
        parent.market.open.add(parent);
        booking.emit(parent, Execution.Type.NEW);
    }

    OrderView cancel(Client client, String clientOrderId) {
        Parent parent = openOrder(client, clientOrderId);
        parent.stop("cancelled by the client");
        router.work(parent);
        return parent.view();
    }

    OrderView replace(Client client, Input.Replace request) {
        String newId = request.newClientOrderId();
        Parent namesake = client.orders.get(newId);
        if (!state.isLegacy && namesake != null && request.equals(namesake.replaces.get(newId))) {
            return namesake.view();
        }
        Parent parent = openOrder(client, request.clientOrderId());
        checkId(newId);
        boolean isRenamed = !newId.equals(request.clientOrderId());
        if (namesake != parent || isRenamed && !state.isLegacy) {
            checkUnused(client, newId);
        }
        if (!parent.cancelReason.isEmpty()) {
            throw new BrokerException(BrokerException.Reason.ORDER_CLOSED, "the order is being cancelled");
        }
        State.require(parent.spread == null, "a leg changes only with its spread's order");
        if (parent.legs.stream().anyMatch(leg -> leg.end != null)) {
            throw new BrokerException(BrokerException.Reason.ORDER_CLOSED, "the order has filled");
        }
        checkTerms(parent, request.lots(), request.limitPriceMicros());
        State.require(
                request.limitPriceMicros() != 0 || parent.limitMicros == 0,
                "a limit order cannot become a market order");
        Parent.Replacement before = parent.replacement;
        parent.replacement = new Parent.Replacement(newId, request.lots(), request.limitPriceMicros());
        try {
            if (request.lots() > parent.lots || request.limitPriceMicros() != parent.limitMicros) {
                (parent.legs.isEmpty() ? List.of(parent) : parent.legs).forEach(this::checkAccounts);
            }
        } catch (BrokerException e) {
            parent.replacement = before;
            throw e;
        }
        client.orders.put(newId, parent);
        if (isRenamed) {
            parent.replaces.put(newId, request);
        }
        router.work(parent);
        return parent.view();
    }

    private static Parent openOrder(Client client, String clientOrderId) {
        Parent parent = client.orders.get(clientOrderId);
        if (parent == null ? client.earlierOrders.containsKey(clientOrderId) : parent.end != null) {
            throw new BrokerException(BrokerException.Reason.ORDER_CLOSED, "order " + clientOrderId + " has ended");
        }
        return State.found(parent, BrokerException.Reason.UNKNOWN_ORDER, "order ", clientOrderId);
    }

    static void checkId(String id) {
        boolean valid = id != null && !id.isEmpty() && id.length() <= MAX_ID_LENGTH;
        for (int i = 0; valid && i < id.length(); i++) {
            valid = id.charAt(i) >= ' ' && id.charAt(i) <= '~';
        }
        State.require(valid, "an id must have 1 to 64 printable ASCII characters");
    }

    private static void checkUnused(Client client, String id) {
        if (client.orders.containsKey(id) || client.earlierOrders.containsKey(id)) {
            throw new BrokerException(
                    BrokerException.Reason.DUPLICATE_ID, "the id " + id + " belongs to an earlier order");
        }
    }
}
