package org.calx.grid.market;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.market.matching.BuyerRate;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.OrderBook;
import org.calx.grid.market.matching.Packing;
import org.calx.grid.market.matching.PledgedHours;
import org.calx.grid.market.matching.Purpose;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.market.matching.Want;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.grid.state.Placement;

/** The machines behind the offers of one window, and the leases that their fills become. It lasts for one match. */
final class Fills implements OrderBook.Machines {
    private final Grid grid;
    private final Matcher matcher;
    private final Leases leases;
    private final LeaseParts parts;
    private final OfferParts offerParts;
    private final Window window;
    private final Listener listener;
    private final Map<Pool, List<Packing.Room>> free = new HashMap<>();

    /** By cluster, the nodes that a running offer sells below the list price. */
    private final Map<Long, Integer> cheaperNodes = new HashMap<>();

    private List<Order> automatic;

    /** Whom the bid that is being matched is for. */
    private Purpose buyer = Purpose.ANYONE;

    /** Learns of each fill, and of its leases, which have their part of the bid's money. A rental has a null bid. */
    @FunctionalInterface
    interface Listener {
        void filled(Order bid, Order offer, List<Lease> bought);
    }

    private record Pool(long clusterId, GradeClass grade, Purpose buyer) {}

    Fills(Grid grid, Matcher matcher, LeaseParts parts, OfferParts offerParts, Window window, Listener listener) {
        this.grid = grid;
        this.matcher = matcher;
        this.parts = parts;
        this.offerParts = offerParts;
        this.window = window;
        this.listener = listener;
        leases = parts.leases();
    }

    /** Every cluster that sells the model offers what it has free, at its price for the window. Cheapest first. */
    List<Order> automatic() {
        if (automatic == null) {
            automatic = grid.clusters.open().stream()
                    .filter(cluster -> matcher.sells(cluster, window.model()))
                    .flatMap(this::offersOf)
                    .sorted(Comparator.comparingLong(offer -> offer.priceMicros))
                    .toList();
        }
        return automatic;
    }

    /** The lowest automatic price up to a limit at which a node is free; above the limit if there is none. */
    long lowestFreeMicros(long limitMicros) {
        return automatic().stream()
                .takeWhile(offer -> offer.priceMicros <= limitMicros)
                // Claims are left out here, since a bidder can have the node of its own workload.
                .filter(offer -> grid.cluster(offer.clusterId).pool(window.model()).nodes.stream()
                        .anyMatch(node -> node.freeUnits(window.startS(), window.endS(), true) >= window.nodeGpus()))
                .mapToLong(offer -> offer.priceMicros)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The cluster's list price, and its cheapest running offer below that which has a node left. */
    private Stream<Order> offersOf(Cluster cluster) {
        Order listed = offerOf(cluster);
        Optional<Order> cheaper = matcher.running
                .best(cluster, node(GradeClass.C), listed.priceMicros)
                .map(running -> {
                    Order offer = offerOf(cluster);
                    offer.partOf = running.id;
                    offer.priceMicros = running.priceMicros;
                    offer.nodes = running.unusedGpus(window.startS(), window.endS()) / window.nodeGpus();
                    return offer;
                });
        cheaperNodes.put(cluster.id, cheaper.map(offer -> offer.nodes).orElse(0));
        return Stream.concat(cheaper.stream(), Stream.of(listed));
    }

    /** An automatic offer's share of its cluster's free nodes, of which a running offer has the first. */
    List<Placement> share(Order offer, GradeClass grade) {
        Slices slices =
                Slices.of(free(offer.clusterId, grade, offer.priceMicros), window, cheaperNodes.get(offer.clusterId));
        return offer.partOf == 0 ? slices.rest() : slices.taken();
    }

    private Want node(GradeClass grade) {
        return new Want(
                        window.model(),
                        window.nodeGpus(),
                        window.startS(),
                        window.endS(),
                        Tier.STANDARD,
                        grade,
                        null,
                        0)
                .with(buyer);
    }

    private Order offerOf(Cluster cluster) {
        Order offer = new Order();
        offer.accountId = cluster.accountId;
        offer.side = OrderSide.SELL;
        offer.window = window;
        offer.region = cluster.region;
        offer.clusterId = cluster.id;
        offer.oneInterconnect = cluster.hasInterconnect();
        offer.nodes = Integer.MAX_VALUE;
        offer.priceMicros =
                matcher.pricing.priceMicros(cluster, window.model(), Tier.STANDARD, window.startS(), window.endS());
        return offer;
    }

    @Override
    public List<Order> automatic(Order bid) {
        buyer = new Purpose(bid.accountId, bid.ownerId, false);
        return automatic().stream()
                .takeWhile(offer -> offer.priceMicros <= bid.priceMicros)
                .filter(offer -> bid.region == null || bid.region.equals(offer.region))
                .sorted(Comparator.<Order>comparingLong(offer -> offer.priceMicros)
                        .thenComparing(offer -> effect(offer, bid.grade)))
                .toList();
    }

    private Packing.Effect effect(Order offer, GradeClass grade) {
        return rooms(offer.clusterId, grade).stream()
                .filter(room -> room.units() >= window.nodeGpus())
                .map(Packing.Room::effect)
                .findFirst()
                .orElse(Packing.Effect.DISPLACES);
    }

    /** What a cluster can let at a price throughout the window, in this grade or better. */
    List<Placement> free(long clusterId, GradeClass grade, long priceMicros) {
        long netMicros = priceMicros == PledgedHours.ANY_PRICE
                ? priceMicros
                : matcher.pricing.netMicros(grid.cluster(clusterId), node(grade), priceMicros);
        List<Packing.Room> rooms =
                matcher.pledged.lettable(rooms(clusterId, grade), node(grade), Integer.MAX_VALUE, netMicros);
        return Slices.free(rooms, window.startS(), window.endS());
    }

    /**
     * Returns the nodes that a cluster has for a new offer.
     *
     * @throws org.calx.service.method.ApiException if they are too few
     */
    List<Placement> requireFree(Cluster cluster, Order offer) {
        List<Placement> all = cluster.pools.containsKey(window.model())
                ? free(cluster.id, GradeClass.C, PledgedHours.ANY_PRICE)
                : List.of();
        NewOrders.requireNodes(offer, all, "the free part of cluster " + cluster.id);
        List<Placement> lettable = free(cluster.id, GradeClass.C, offer.priceMicros);
        if (Slices.nodes(lettable, window) < offer.nodes) {
            throw PledgedHours.rejection();
        }
        return lettable;
    }

    private List<Packing.Room> rooms(long clusterId, GradeClass grade) {
        return free.computeIfAbsent(
                new Pool(clusterId, grade, buyer), _ -> matcher.rooms(grid.clusters.get(clusterId), node(grade)));
    }

    @Override
    public Fills of(Window other) {
        return new Fills(grid, matcher, parts, offerParts, other, listener);
    }

    @Override
    public int available(Order bid, Order offer) {
        // A bid that reaches the list price has taken the cheaper nodes, unless it fills from one offer.
        boolean isRest = offer.id == 0 && offer.partOf == 0 && !bid.oneInterconnect;
        int takenNodes = isRest ? cheaperNodes.getOrDefault(offer.clusterId, 0) : 0;
        return offer.priceMicros <= rate(bid, offer).maxDealMicros(bid.priceMicros)
                        && grid.mayTrade(bid.accountId)
                        && grid.providers.serves(grid.cluster(offer.clusterId), bid.accountId)
                ? Math.max(0, Slices.nodes(offered(offer, bid.grade, offer.openNodes()), window) - takenNodes)
                : 0;
    }

    /** A provider's price includes any buyer's VAT, and a reseller's that of its own deal. */
    private BuyerRate rate(Order bid, Order offer) {
        Lease source = offer.isResale ? grid.leases.get(offer.leaseId) : null;
        if (source == null) {
            return new BuyerRate(null, null);
        }
        Want want = node(bid.grade).with(new Purpose(bid.accountId, bid.ownerId, false));
        return matcher.pricing.resaleRate(source, offer.accountId, want);
    }

    /** Up to so many nodes that an offer can give now, in this grade or better. */
    List<Placement> offered(Order offer, GradeClass grade, int nodes) {
        if (offer.isResale && !isResellable(offer)
                || offer.id != 0 && !grid.mayTrade(offer.accountId)
                || !grid.maySell(offer.accountId)) {
            return List.of();
        }
        List<Placement> suitable = placements(grade, offer).stream()
                .filter(placement -> suits(placement, grade))
                .toList();
        return Slices.of(suitable, window, Math.min(nodes, offer.openNodes())).taken();
    }

    private boolean isResellable(Order offer) {
        Lease source = grid.leases.get(offer.leaseId);
        return offer.isUnpaid
                ? unpaid(offer).filter(lot -> lot.canSell(offer)).isPresent()
                : source != null
                        && source.pendingEndS == 0
                        && LeaseParts.obstacle(source, window).isEmpty();
    }

    private Optional<ContractLot> unpaid(Order offer) {
        return offer.isUnpaid ? ContractLot.find(grid, leases, offer.leaseId) : Optional.empty();
    }

    private List<Placement> nodes(Order offer) {
        Lease source = grid.leases.get(offer.leaseId);
        if (offer.isIdle) {
            return IdleOffers.idle(grid, source, window.startS(), window.endS());
        }
        return unpaid(offer)
                .map(lot -> lot.nodes(window.startS(), window.endS()))
                .orElseGet(() -> source.during(window.startS(), window.endS()));
    }

    private void resell(Order offer, Lease bought) {
        unpaid(offer)
                .ifPresentOrElse(
                        lot -> lot.sell(offer, bought), () -> parts.sell(grid.leases.get(offer.leaseId), bought));
    }

    private boolean suits(Placement placement, GradeClass grade) {
        return placement.node.isSellable(grade, grid.clock)
                && !placement.node.hasMaintenance(window.startS(), window.endS());
    }

    /** The offer's nodes, those that the buyer can have first, and of these the ones without workloads. */
    private List<Placement> placements(GradeClass grade, Order offer) {
        return offer.leaseId == 0
                ? free(offer.clusterId, grade, offer.priceMicros)
                : nodes(offer).stream()
                        .sorted(Comparator.comparing((Placement placement) -> !suits(placement, grade))
                                .thenComparing(placement -> placement.node.bookings.stream()
                                        .anyMatch(booking -> booking.lease.isOccupied(window.startS()))))
                        .toList();
    }

    @Override
    public void execute(Order bid, Order offer, int nodes, long priceMicros) {
        BuyerRate rate = rate(bid, offer);
        long dealMicros = Math.min(priceMicros, rate.maxDealMicros(bid.priceMicros));
        Slices slices = cut(offer, bid.grade, nodes);
        // Without an interconnect, each machine is a lease of its own.
        List<List<Placement>> groups = offer.oneInterconnect || offer.isResale
                ? List.of(slices.taken())
                : slices.taken().stream().map(List::of).toList();
        List<Lease> bought = new ArrayList<>();
        for (List<Placement> group : groups) {
            Match match = Slices.match(window.model(), group, dealMicros);
            Lease lease = match.lease(bid.accountId, Lease.Origin.RENT, null);
            grid.leaseStates.move(lease, LeaseState.RESERVED);
            lease.fill(bid);
            leases.journal.fund(
                    PaymentCause.Purpose.RENT,
                    Held.order(bid),
                    Held.rent(lease),
                    rate.grossMicros(match.totalMicros()));
            if (offer.isResale) {
                resell(offer, lease);
            }
            leases.open(lease);
            lease.holdTaxFrom(lease.startS, rate.bps());
            unpaid(offer).ifPresent(lot -> lot.countSold(lease));
            if (offer.id == 0 && offer.partOf != 0) {
                matcher.running.use(grid.orders.get(offer.partOf), lease, window.startS(), window.endS());
                automatic = null;
            }
            grid.note(lease, "bought with order " + bid.id);
            bought.add(lease);
        }
        free.keySet().removeIf(pool -> pool.clusterId == offer.clusterId);
        listener.filled(bid, offer, bought);
    }

    /** Fills a rental, which is paid for and has no nodes yet, from a standing offer that has them. */
    void rent(Order offer, Lease lease) {
        int nodes = lease.units / window.nodeGpus();
        offer.filledNodes += nodes;
        Slices slices = cut(offer, lease.grade, nodes);
        grid.leaseStates.move(lease, LeaseState.RESERVED);
        lease.placements.addAll(slices.taken());
        if (offer.isResale) {
            resell(offer, lease);
        }
        grid.attach(lease);
        unpaid(offer).ifPresent(lot -> lot.countSold(lease));
        grid.note(lease, "rented from an offer in the lease book");
        listener.filled(null, offer, List.of(lease));
    }

    /** Takes nodes that an offer already counts as filled, and keeps its other hours on offer. */
    private Slices cut(Order offer, GradeClass grade, int nodes) {
        List<Placement> placements = placements(grade, offer);
        Slices slices = Slices.of(placements, window, nodes);
        if (offer.isIdle) {
            // What stays idle gets new offers.
            offer.nodes = offer.filledNodes;
        } else if (offer.isResale) {
            if (!offer.window.equals(window)) {
                offerParts.ofLease(offer, window, nodes);
            }
        } else if (offer.leaseId != 0) {
            List<Placement> rest = Slices.of(placements, offer.window, nodes).rest();
            if (!rest.isEmpty()) {
                grid.bookings.replace(grid.leases.get(offer.leaseId), rest);
            }
            offerParts.ofProvider(offer, window, slices.taken());
        }
        return slices;
    }
}
