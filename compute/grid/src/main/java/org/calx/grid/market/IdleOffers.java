package org.calx.grid.market;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Trading.OrderState;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.Packing;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.market.matching.Tenancy;
import org.calx.grid.market.matching.Want;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.IdleFloor;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.grid.state.Placement;

/**
 * Offers the hours that an account's workloads leave idle, at its floor price. A workload that starts takes whatever is not sold yet, and
 * each sale checks again that its hours are idle.
 */
record IdleOffers(
        Grid grid,
        Leases leases,
        LeaseBook book,
        UserBudgets budgets,
        ContractOffers contractOffers,
        LeaseParts leaseParts) {
    /** Sets, changes or ends a floor. */
    IdleFloor set(int accountId, IdleFloor request) {
        request.price().ifPresent(price -> Amounts.micros("price", price));
        long id = origin(accountId, request.leaseId());
        Account account = grid.account(accountId);
        List<Lease> parts = parts(account, id).toList();
        parts.forEach(lease -> budgets.requireOwn(grid.ownership.requireControl(lease)));
        boolean hasUnpaid = contractOffers.owned(accountId, id).isPresent();
        IdleFloor floor = new IdleFloor(id, request.price(), request.hoursAhead());
        if (request.price().isEmpty()) {
            clear(account, id);
        } else if (hasUnpaid || parts.stream().anyMatch(this::isResellable)) {
            grid.providers.requireMaySell(accountId);
            account.idleFloors.put(id, floor);
            follow(account);
        } else {
            throw GridErrors.WRONG_STATE.because(
                    "lease " + request.leaseId() + " has no hours that can be sold in the lease book");
        }
        return floor;
    }

    IdleFloor get(int accountId, long leaseId) {
        long id = origin(accountId, leaseId);
        return grid.account(accountId)
                .idleFloors
                .getOrDefault(id, new IdleFloor(id, Optional.empty(), IdleFloor.DEFAULT_HOURS));
    }

    private long origin(int accountId, long leaseId) {
        return parts(grid.account(accountId), leaseId).findAny().isPresent() || hasContract(accountId, leaseId)
                ? leaseId
                : grid.leases.owned(accountId, leaseId).contract();
    }

    private boolean hasContract(int accountId, long id) {
        FirmContract contract = grid.contracts.get(id);
        return contract != null && contract.accountId == accountId;
    }

    private static Stream<Lease> parts(Account account, long id) {
        return account.leases.stream().filter(lease -> lease.isLive() && lease.contract() == id);
    }

    private boolean isResellable(Lease lease) {
        return LeaseParts.isResellable(lease)
                && grid.providers.isAdmitted(grid.cluster(lease.clusterId))
                && !(lease.origin == Lease.Origin.RESALE && grid.cardCredit.hasPaidFor(lease));
    }

    void clear(Account account, long id) {
        account.idleFloors.remove(id);
        parts(account, id).forEach(this::withdraw);
    }

    /** Ends a lease's automatic offer. It comes back unless its owner offers the hours itself. */
    void withdraw(Lease lease) {
        List.copyOf(lease.offers).stream()
                .filter(offer -> offer.isIdle)
                .forEach(offer -> book.end(offer, OrderState.CANCELLED, "the idle hours or their floor have changed"));
    }

    /** Brings an account's automatic offers up to date. */
    void follow(Account account) {
        for (IdleFloor floor : List.copyOf(account.idleFloors.values())) {
            List<Lease> parts = parts(account, floor.leaseId()).toList();
            if (parts.isEmpty() && !hasContract(account.accountId, floor.leaseId())) {
                clear(account, floor.leaseId());
            }
            for (Lease lease : parts) {
                Optional<Order> wanted = wanted(lease, floor);
                if (wanted.filter(offer -> isPlaced(lease, offer)).isEmpty()) {
                    withdraw(lease);
                    wanted.ifPresent(offer -> {
                        offer.isIdle = true;
                        offer.ownerId = lease.ownerId;
                        offer.isShared = lease.isShared;
                        book.place(offer);
                    });
                }
            }
        }
    }

    private static boolean isPlaced(Lease lease, Order offer) {
        return lease.offers.stream()
                .anyMatch(old -> old.window.equals(offer.window)
                        && old.nodes == offer.nodes
                        && old.priceMicros == offer.priceMicros);
    }

    private Optional<Order> wanted(Lease lease, IdleFloor floor) {
        long nextHourS = (grid.nowS() / Amounts.HOUR_S + 1) * Amounts.HOUR_S;
        long fromS = Math.max(nextHourS, lease.startS);
        long toS = lease.offers.stream()
                .filter(offer -> !offer.isIdle)
                .mapToLong(offer -> offer.window.startS())
                .reduce(nextHourS + floor.hoursAhead() * Amounts.HOUR_S, Math::min);
        toS = Math.min(toS, Objects.requireNonNullElse(lease.pricesMicros.higherKey(fromS), lease.endS));
        return NewOrders.offerOf(
                        lease.accountId,
                        lease,
                        idle(grid, lease, fromS, toS),
                        Amounts.micros("price", floor.price().orElseThrow()))
                .filter(offer -> LeaseParts.obstacle(lease, offer.window).isEmpty())
                .filter(_ -> grid.mayTrade(lease.accountId) && isResellable(lease) && !grid.ownership.isPaused(lease));
    }

    /** What nothing uses of a lease throughout an interval. Jobs and logins, also those that will move into it, have all of it. */
    static List<Placement> idle(Grid grid, Lease lease, long fromS, long toS) {
        boolean isUsed = lease.neighbours()
                .map(booking -> booking.lease)
                .anyMatch(other -> other.holder() == lease.holder()
                        && other.origin != Lease.Origin.JOB
                        && (other.place() == lease.place() || other.endS == lease.startS)
                        && (!other.jobs.isEmpty()
                                || other.use.hasLoginProcesses
                                || grid.realS() - other.use.loginS < Want.GRACE_S));
        List<Placement> idle = new ArrayList<>();
        for (Placement placement : isUsed ? List.<Placement>of() : lease.during(fromS, toS)) {
            int drawn = placement.node.bookings.stream()
                    .flatMap(booking -> booking.draws.stream())
                    .filter(draw -> draw.unitS(fromS, toS) > 0)
                    .mapToInt(draw -> Tenancy.drawnUnits(placement, Math.max(fromS, draw.fromS())))
                    .max()
                    .orElse(0);
            if (drawn < placement.units) {
                idle.add(Slices.copy(placement, placement.units - drawn, fromS, toS));
            }
        }
        return idle;
    }

    /** Idle hours serve a rental of any size and any seconds, from now to the end of their offer. Changes nothing. */
    Optional<Match> match(Order offer, Want want) {
        Lease source = grid.leases.get(offer.leaseId);
        if (source == null
                || source.pendingEndS > 0
                || want.toS() > offer.window.endS()
                || !grid.mayTrade(offer.accountId)
                || !grid.maySell(offer.accountId)
                || LeaseParts.obstacle(source, new Window(want.model(), 1, want.fromS(), want.toS()))
                        .isPresent()) {
            return Optional.empty();
        }
        Cluster cluster = grid.cluster(offer.clusterId);
        List<Packing.Room> rooms = idle(grid, source, want.fromS(), want.toS()).stream()
                .filter(each -> each.node.isSellable(want.grade(), grid.clock)
                        && want.minShare().isMetBy(each.node)
                        && !each.node.hasMaintenance(want.fromS(), want.toS()))
                .map(each -> new Packing.Room(
                        each.node, new Tenancy.Space(each.units, each.units, 0), Packing.Effect.NONE, false, 0))
                .toList();
        return Packing.pack(cluster, want, rooms)
                .map(taken -> new Match(want, cluster, taken, offer.priceMicros, null, new Match.Offer(offer, source)));
    }

    /** Gives a lease whose rent is held its nodes. Returns false if they are no longer idle. */
    boolean take(Order offer, Lease lease) {
        Optional<Match> found = match(offer, Want.rest(lease, grid.nowS()));
        found.ifPresent(match -> {
            Lease source = match.offer().source();
            lease.begin(match.want().fromS(), lease.priceMicros());
            grid.leaseStates.move(lease, LeaseState.RESERVED);
            match.placements().forEach(taken -> taken.costMicros = source.placements.getFirst().costMicros);
            lease.placements.addAll(match.placements());
            offer.leaseIds.add(lease.id);
            book.end(offer, OrderState.CANCELLED, "a rental has taken some of its hours");
            leaseParts.sell(source, lease);
            grid.attach(lease);
            grid.note(lease, "rented from another buyer's idle hours");
        });
        return found.isPresent();
    }
}
