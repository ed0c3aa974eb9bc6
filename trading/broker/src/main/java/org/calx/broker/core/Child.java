package org.calx.broker.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.calx.broker.internal.orders.RejectCause;
import org.calx.broker.venue.ChildOrder;
import org.calx.model.PositionEffect;

/** An order at a venue. Lots are the broker's; {@link #order} has the venue's. */
final class Child {
    enum Status {
        /** Waiting for its moment in a timed sweep. */
        HELD,
        PENDING,
        WORKING,
        REDUCING,
        CANCELLING,
        UNKNOWN,
        DONE
    }

    final Parent parent;
    final Listing listing;
    final VenueAccount account;
    final ChildOrder order;
    final Conversion conversion;
    final long lotSize;

    final Set<String> executionIds = new HashSet<>();
    /** What a child in a spread trades in each leg. They are not sent. */
    final List<Child> legs = new ArrayList<>();
    /** The total that the venue has confirmed, which a cut lowers. */
    long lots;
    /** The total that it is being cut to, while it is {@code REDUCING}. */
    long wantedLots;

    Status status = Status.HELD;
    /** When the venue's next word is overdue. */
    long deadlineNs = Long.MAX_VALUE;
    /** When the venue first showed that it has the order, or 0. */
    long acknowledgedNs;

    long filledLots;
    long valueMicros;
    /** The total that the venue reported with a final status, or -1. Its fills may still be on their way. */
    long finalLots = -1;

    /** Whether it was sent at its order's worst price, which no book showed. */
    boolean triesImpliedLots;

    boolean cancelWanted;
    String reason = "";
    /** The code of its rejection, or null if the venue has given none. */
    RejectCause cause;

    Child(Parent parent, Listing listing, ChildOrder order) {
        this.parent = parent;
        this.listing = listing;
        this.order = order;
        account = listing.route.accountOf(parent.client);
        conversion = listing.conversion;
        lotSize = listing.contract.lotSize();
        lots = order.lots() * lotSize;
        for (Parent leg : parent.legs) {
            String symbol = leg.market.name();
            ChildOrder terms = new ChildOrder(
                    order.id(),
                    symbol,
                    leg.side,
                    leg.ratio * lots,
                    leg.market.markMicros,
                    order.type(),
                    0,
                    0,
                    "",
                    order.sentNs());
            legs.add(new Child(leg, listing.route.listings.get(symbol), terms));
        }
    }

    /** The lots that may still fill. */
    long openLots() {
        return status == Status.DONE ? 0 : Math.max(0, (finalLots < 0 ? lots : finalLots) - filledLots);
    }

    /** The lots that stay open once the venue has done what it was asked. */
    long keptLots() {
        if (finalLots < 0 && cancelWanted) {
            return 0;
        }
        return finalLots < 0 && status == Status.REDUCING ? Math.max(0, wantedLots - filledLots) : openLots();
    }

    long shownLots() {
        if (order.type() != ChildOrder.Type.LIMIT || acknowledgedNs == 0 || finalLots >= 0) {
            return 0;
        }
        return order.displayLots() == 0 ? openLots() : Math.min(openLots(), order.displayLots() * lotSize);
    }

    /** The effect in a client's own account. Lots that are held at another venue cannot be closed at this one. */
    PositionEffect effect() {
        boolean isHeldHere =
                listing.market.listings.size() == 1 || -order.side().sign() * account.lots(listing) >= lots;
        if (!parent.mustClose() || !isHeldHere) {
            return PositionEffect.NONE;
        }
        return parent.effect.closes() ? parent.effect : PositionEffect.CLOSE;
    }

    /** Whether the venue has rejected it for lack of funds in the broker's account. */
    boolean lacksSharedFunds() {
        return !account.isClients() && isRejectedFor(RejectCause.NO_FUNDS);
    }

    boolean isRejectedFor(RejectCause wanted) {
        return cause == null ? wanted.isNamedIn(reason) : cause == wanted;
    }

    boolean rests() {
        return order.type() == ChildOrder.Type.LIMIT || order.type() == ChildOrder.Type.AT_CLOSE;
    }

    long priceMicros() {
        return conversion.toCommon(order.priceMicros());
    }

    /** Returns the child or the leg that books a trade. A venue reports both a spread's trade and its legs', so it is null for one of them. */
    Child tradedIn(String legSymbol) {
        if (legs.isEmpty()) {
            return legSymbol.isEmpty() || legSymbol.equals(order.symbol()) ? this : null;
        }
        return legs.stream()
                .filter(leg -> leg.order.symbol().equals(legSymbol))
                .findFirst()
                .orElse(null);
    }
}
