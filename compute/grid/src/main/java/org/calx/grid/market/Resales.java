package org.calx.grid.market;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.api.Renting.Resell;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.market.matching.Want;
import org.calx.grid.money.Settlement;
import org.calx.grid.money.UserBudgets;
import org.calx.grid.money.journal.Held;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.IdleFloor;
import org.calx.grid.state.Lease;
import org.calx.service.method.ApiException;

/**
 * Sells a lease's unused time to another buyer, with all its machines. The provider still gets its own price: the reseller keeps what the
 * new buyer pays above it, and covers what is missing.
 */
public final class Resales {
    private static final String PARTS_OF_SALES =
            "SELECT part.lease FROM lease_part part JOIN lease sale ON sale.id = part.contract WHERE sale.counterparty = ?";

    private final Grid grid;
    private final Leases leases;
    private final Settlement settlement;
    private final UserBudgets userBudgets;

    /** Resells the leases of this grid. */
    public Resales(Grid grid, Leases leases, Settlement settlement) {
        this.grid = grid;
        this.leases = leases;
        this.settlement = settlement;
        userBudgets = new UserBudgets(grid);
    }

    /** Offers the rest of one of an account's leases, or a contract's unpaid months. Returns the lease that has those hours. */
    public Lease offer(int accountId, Resell request) {
        Optional<ContractLot> unpaid = book().contracts.owned(accountId, request.leaseId());
        if (unpaid.isPresent()) {
            book().contracts.offerAll(unpaid.get(), request);
            return unpaid.get().lot();
        }
        Lease lease = grid.leases.owned(accountId, request.leaseId());
        book().idle.withdraw(lease);
        offer(lease, request);
        return lease;
    }

    /** Sets, changes or ends the price at which idle hours are offered. */
    public IdleFloor setIdleFloor(int accountId, IdleFloor floor) {
        return book().idle.set(accountId, floor);
    }

    /** How the idle hours of a lease or a contract are offered. */
    public IdleFloor idleFloor(int accountId, long leaseId) {
        return book().idle.get(accountId, leaseId);
    }

    /** The released constructor does not take the book. */
    private LeaseBook book() {
        return ((BookRentals) leases.matcher.standing()).book();
    }

    /** Makes, changes or withdraws the offer. The machines stay the lease's until somebody buys. */
    public void offer(Lease lease, Resell request) {
        lease.requireUntransferred().requireLive();
        if (lease.tier != Tier.STANDARD
                || lease.origin != Lease.Origin.RENT && lease.origin != Lease.Origin.BID
                || lease.pendingEndS > 0) {
            throw GridErrors.WRONG_STATE.because(
                    "only a standard lease that was rented from a provider can be resold whole; the lease book also takes resold and converted hours, and the months of contracts");
        }
        userBudgets.requireOwn(lease);
        if (!lease.offers.isEmpty()) {
            throw GridErrors.WRONG_STATE.because(
                    "lease " + lease.id + " has offers in the lease book; cancel them first");
        }
        long fromS = Math.max(request.fromS().orElse(0L), Math.max(grid.nowS(), lease.startS));
        if (fromS >= lease.endS) {
            throw ApiException.invalid(
                    "from_s", "must be before the lease's end, " + Instant.ofEpochSecond(lease.endS));
        }
        Lease.Resale offer = request.price()
                .map(price -> new Lease.Resale(fromS, Amounts.micros("price", price), 0))
                .orElse(null);
        grid.note(
                lease,
                offer == null
                        ? "no longer offered"
                        : "offered at " + Amounts.decimal(offer.priceMicros()) + " from "
                                + Instant.ofEpochSecond(fromS));
        list(lease, offer);
    }

    /** A page of what an account has sold. A provider also sees the resold parts, since it must answer their disputes. */
    public List<Lease> sales(int accountId, Paging page) {
        Map<Long, Lease> newestFirst = new TreeMap<>(Comparator.reverseOrder());
        Stream.concat(
                        grid.leases.ofCounterparty(accountId, page).stream(),
                        grid.leases.among(PARTS_OF_SALES, accountId, page).stream())
                .forEach(lease -> newestFirst.put(lease.id, lease));
        return newestFirst.values().stream().limit(page.count()).toList();
    }

    private void list(Lease lease, Lease.Resale offer) {
        lease.offerRest(offer);
        if (offer == null) {
            grid.resales.remove(lease);
        } else {
            grid.resales.add(lease);
        }
    }

    /** The exchange has answered the new buyer's hold: hands the machines over, or frees the offer again. */
    void complete(Lease bought) {
        Lease sold = grid.leases.get(bought.sourceId);
        boolean offered = sold != null && sold.resale != null && sold.resale.buyerLeaseId() == bought.id;
        long fromS = Math.max(bought.startS, grid.nowS());
        if (offered) {
            list(sold, new Lease.Resale(sold.resale.fromS(), sold.resale.priceMicros(), 0));
        }
        if (bought.isOver()) {
            return;
        }
        if (!offered || fromS >= bought.endS) {
            leases.reject(bought, "the offer was withdrawn");
            return;
        }
        long costMicros = sold.pricesMicros.floorEntry(fromS).getValue();
        bought.begin(fromS, bought.priceMicros());
        grid.leaseStates.move(bought, LeaseState.RESERVED);
        bought.placements.addAll(Slices.copies(sold, fromS, bought.endS));
        bought.placements.forEach(placement -> placement.costMicros = costMicros);
        leases.journal.leases().coverResaleLoss(Held.rent(sold), bought, costMicros);
        settlement.countResaleLoss(sold, bought.coverMicros);
        if (bought.endS < sold.endS) {
            keepRest(sold, bought.endS);
        }
        grid.note(sold, "resold from " + Instant.ofEpochSecond(fromS) + " to " + Instant.ofEpochSecond(bought.endS));
        leases.cut(sold, fromS);
        if (sold.resale.fromS() >= fromS || fromS == grid.nowS()) {
            list(sold, null);
        }
        settlement.releaseSurplus(sold, bought.endS);
        grid.attach(bought);
    }

    /** The time after the sold part becomes a lease of its own, and stays on offer. */
    private void keepRest(Lease sold, long fromS) {
        Want want = Want.rest(sold, fromS);
        Lease rest = new Match(
                        want,
                        grid.clusters.get(sold.clusterId),
                        Slices.copies(sold, fromS, sold.endS),
                        sold.pricesMicros.floorEntry(fromS).getValue(),
                        null)
                .lease(sold.accountId, Lease.Origin.RENT, null);
        rest.pricesMicros.putAll(sold.pricesMicros.tailMap(fromS));
        grid.leaseStates.move(rest, LeaseState.RESERVED);
        rest.inheritFrom(sold);
        leases.journal.leases().fundPart(sold, rest);
        rest.offerRest(new Lease.Resale(fromS, sold.resale.priceMicros(), 0));
        leases.open(rest);
        grid.note(rest, "the rest of lease " + sold.id);
    }
}
