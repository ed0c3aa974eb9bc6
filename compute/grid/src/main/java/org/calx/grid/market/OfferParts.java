package org.calx.grid.market;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;

/**
 * Keeps an offer's other hours on offer when a window within it is sold.
 *
 * @param book puts a new part into the book, with its offer's place in time
 */
record OfferParts(Table<Order> orders, Leases leases, Consumer<Order> book, LongFunction<Optional<ContractLot>> lots) {
    /** The sold nodes' hours before and after become offers. The provider's other nodes stay on offer for the whole window. */
    void ofProvider(Order offer, Window sold, List<Placement> taken) {
        around(offer.window, sold).forEach(window -> {
            List<Placement> placements = taken.stream()
                    .map(placement -> Slices.copy(placement, placement.units, window.startS(), window.endS()))
                    .toList();
            Lease lot = leases.setAside(
                    Slices.match(window.model(), placements, offer.priceMicros), "an offer in the lease book");
            add(offer, window, Slices.nodes(placements, window), lot.id);
        });
    }

    /** A sale cuts a lease into the time before, the other GPUs and the time after, so its offer ends and each part gets its own. */
    void ofLease(Order offer, Window sold, int soldNodes) {
        int otherNodes = offer.openNodes();
        around(offer.window, sold).forEach(window -> add(offer, window, otherNodes + soldNodes, offer.leaseId));
        if (otherNodes > 0) {
            add(offer, sold, otherNodes, offer.leaseId);
        }
        offer.nodes = offer.filledNodes;
    }

    /** Offers those of an offer's whole hours that a lease has. */
    void within(Order offer, Lease lease) {
        Window whole = offer.window;
        NewOrders.wholeHours(
                        whole.model(),
                        whole.nodeGpus(),
                        Math.max(whole.startS(), lease.startS),
                        Math.min(whole.endS(), lease.endS))
                .ifPresent(window -> add(offer, window, offer.openNodes(), lease.id));
    }

    private static Stream<Window> around(Window whole, Window sold) {
        return Stream.of(
                        new Window(whole.model(), whole.nodeGpus(), whole.startS(), sold.startS()),
                        new Window(whole.model(), whole.nodeGpus(), sold.endS(), whole.endS()))
                .filter(window -> window.startS() < window.endS());
    }

    private void add(Order offer, Window window, int nodes, long leaseId) {
        Order part = new Order();
        part.accountId = offer.accountId;
        part.userId = offer.userId;
        part.ownerId = offer.ownerId;
        part.isShared = offer.isShared;
        part.side = offer.side;
        part.window = window;
        part.grade = offer.grade;
        part.region = offer.region;
        part.nodes = nodes;
        part.priceMicros = offer.priceMicros;
        part.expiresS = offer.expiresS > offer.window.startS() ? window.endS() : offer.expiresS;
        part.oneInterconnect = offer.oneInterconnect;
        part.sequence = offer.sequence;
        part.leaseId = leaseId;
        part.isResale = offer.isResale;
        part.clusterId = offer.clusterId;
        part.partOf = offer.partOf == 0 ? offer.id : offer.partOf;
        if (offer.isUnpaid) {
            part.expiresS = offer.expiresS == offer.window.startS() ? window.startS() : offer.expiresS;
            lots.apply(leaseId).ifPresent(lot -> {
                part.isUnpaid = true;
                long micros = Math.min(offer.heldMicros, lot.lossMicros(part, nodes));
                leases.journal.fund(Purpose.COVER, Held.order(offer), Held.order(part), micros);
            });
        }
        book.accept(orders.add(part));
    }
}
