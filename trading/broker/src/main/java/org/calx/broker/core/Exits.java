package org.calx.broker.core;

import java.util.List;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Strategy;
import org.calx.model.PositionEffect;

/** Recognises orders that only close. The broker's estimates and its doubts about a price never keep those from a venue. */
final class Exits {
    private Exits() {}

    /** Whether an accepted order only closes, after its owners' earlier ones. */
    static boolean closes(State state, Parent parent) {
        boolean closes = applies(state, parent) && parent.id != 0 && parent.end == null;
        for (int i = 0; closes && i < parent.owners.size(); i++) {
            Client owner = parent.owners.get(i);
            // An immediate order counts as cancelled once it is sent, so its own lots are checked too.
            closes = !Credit.opens(owner, parent) && parent.unbookedLots(owner) <= heldLots(owner, parent);
        }
        return closes;
    }

    /** Whether a new or replaced order with this total is for no more than its client's position. */
    static boolean wouldClose(State state, Parent parent, long totalLots) {
        return applies(state, parent)
                && !parent.isAllocated()
                && totalLots - parent.filledLots <= heldLots(parent.client, parent);
    }

    /** The house hedges without a person, so it keeps every protection. */
    private static boolean applies(State state, Parent parent) {
        return state.exitRules != null && parent.client != state.house();
    }

    private static long heldLots(Client owner, Parent parent) {
        return -parent.side.sign() * owner.account.lots(parent.market.name());
    }

    /** As at the venue, a close that can trade now may go ahead of its client's stops and resting orders. Returns those, or none. */
    static List<Parent> displaceable(State state, Parent parent) {
        List<Parent> others = parent.client.open.stream()
                .filter(open -> open.market == parent.market && open.side == parent.side)
                .toList();
        boolean tradesNow = !parent.awaitsTrigger
                && parent.strategy.when() == Strategy.When.NOW
                && parent.how().takes()
                && parent.how() != Strategy.How.ALL_OR_NONE
                && !parent.awaitsMinimum()
                && reachesBook(parent);
        boolean mayGoAhead = applies(state, parent)
                && !parent.isAllocated()
                && (parent.effect == PositionEffect.CLOSE || !parent.effect.closes())
                && parent.lots <= heldLots(parent.client, parent)
                && others.stream().allMatch(open -> !open.isAllocated() && (parent.mustClose() || open.mustClose()));
        return tradesNow && mayGoAhead ? others : List.of();
    }

    private static boolean reachesBook(Parent parent) {
        return parent.market.listings.stream()
                .filter(listing -> listing.isTrusted() || listing.takesOnlyExits())
                .mapToLong(listing -> listing.depth(parent.side.opposite()).bestMicros())
                .anyMatch(best -> best > 0 && parent.side.sign() * (parent.venueLimitMicros() - best) >= 0);
    }

    /** Whether a close must still wait for the orders that it displaces. It ends if they have filled meanwhile. */
    static boolean awaitsDisplaced(State state, Parent parent) {
        if (parent.displaced.isEmpty()) {
            return false;
        }
        if (parent.displaced.stream().anyMatch(other -> other.end == null)) {
            parent.unsentReason = "not sent: earlier orders for the same lots are being cancelled";
            return true;
        }
        parent.displaced = List.of();
        parent.unsentReason = "";
        if (!closes(state, parent)) {
            parent.stop("the position has changed: an earlier order has filled");
        }
        return false;
    }

    /** Whether a limit is within the client's price band of the best price that a venue shows on the other side. */
    static boolean isNearBook(Parent parent, long limitMicros) {
        for (Listing listing : parent.market.listings) {
            long bestMicros = listing.depth(parent.side.opposite()).bestMicros();
            long bandMicros =
                    Amounts.floor(bestMicros, parent.client.terms.limits().priceBandPpm(), Amounts.MILLION);
            if (bestMicros > 0
                    && (listing.isTrusted() || listing.takesOnlyExits())
                    && parent.side.sign() * (limitMicros - bestMicros) <= bandMicros) {
                return true;
            }
        }
        return false;
    }

    /** What lots of an order lose against the mark at a price, in the broker's currency; never negative. */
    static long lossMicros(State state, Parent parent, long lots, long priceMicros) {
        Market market = parent.market;
        long awayMicros = Math.max(0, parent.side.sign() * (priceMicros - market.markMicros));
        return state.toBase(market.instrument().currency(), Amounts.value(market.instrument(), lots, awayMicros));
    }
}
