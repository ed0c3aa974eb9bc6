package org.calx.broker.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.BrokerException;
import org.calx.broker.internal.Headroom;

/**
 * Keeps room for every exit in the broker's own accounts. A venue nets their clients, so one client's close can open the broker's position.
 * No such position needs more than the sum of the clients' requirements, so new risk must leave that sum covered.
 */
final class SharedCover {
    private static final long RECOUNT_NS = TimeUnit.SECONDS.toNanos(1);

    private final State state;
    private final Margins margins;
    /** By client. It spares an order the work of valuing every other client. */
    private final Map<String, Long> countedMicros = new TreeMap<>();

    private long countedNs;

    SharedCover(State state, Margins margins) {
        this.state = state;
        this.margins = margins;
    }

    /**
     * Checks an opening order that is already among its owner's.
     *
     * @throws BrokerException if it would take cover that another client needs to close
     */
    void check(Client owner) {
        if (!isKnown() || !shares(owner)) {
            return;
        }
        countedMicros.put(owner.name(), requiredMicros(owner));
        if (state.nowNs - countedNs >= RECOUNT_NS || isShort()) {
            countedNs = state.nowNs;
            state.clients.forEach((name, client) -> countedMicros.put(name, requiredMicros(client)));
            if (isShort()) {
                throw new BrokerException(
                        BrokerException.Reason.INSUFFICIENT_CREDIT,
                        "the broker's account at the venue has no headroom for this order; order less, or ask the broker to fund it");
            }
        }
    }

    private boolean isShort() {
        return headroom(countedMicros.values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                        .headroomMicros()
                < 0;
    }

    /** Empty until a followed venue has reported its cover. */
    Optional<Headroom> headroom() {
        return reported().isEmpty()
                ? Optional.empty()
                : Optional.of(headroom(state.clients.values().stream()
                        .mapToLong(this::requiredMicros)
                        .sum()));
    }

    private Headroom headroom(long requiredMicros) {
        long coverMicros = 0;
        long dueMicros = 0;
        for (Route route : reported()) {
            coverMicros += state.toBase(route.venue.currency(), route.cover.micros());
            dueMicros += state.toBase(
                    route.venue.currency(), Math.max(0, route.fund.requiredMicros() - route.fund.paidMicros()));
        }
        List<Headroom.Fund> funds = reported().stream()
                .map(route -> new Headroom.Fund(
                        route.name(),
                        route.venue.currency(),
                        route.fund.requiredMicros(),
                        route.fund.paidMicros(),
                        route.fund.announcedMicros()))
                .toList();
        return new Headroom(
                state.setup.currency(), coverMicros, requiredMicros, coverMicros - dueMicros - requiredMicros, funds);
    }

    private List<Route> reported() {
        return state.routes.values().stream()
                .filter(route -> route.follows && route.cover != null)
                .toList();
    }

    private boolean isKnown() {
        return reported().size() == state.followed.size();
    }

    private boolean shares(Client client) {
        return state.routes.values().stream()
                .anyMatch(route -> route.follows && !route.accountOf(client).isClients());
    }

    private long requiredMicros(Client client) {
        return shares(client) ? margins.atVenueMicros(client) : 0;
    }
}
