package org.calx.grid.market;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.money.Settlement;
import org.calx.grid.money.journal.Held;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.grid.state.Placement;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Tenancies;

/**
 * Cuts a resold part out of a lease. What stays its buyer's becomes up to three leases: the time before, the other GPUs, and the time after.
 * The first of them keeps the lease's number. The exchange holds one total for an account, so money moves between leases without a command.
 */
record LeaseParts(GridClock clock, Tenancies tenancies, Leases leases, Settlement settlement, Successions successions) {
    private static final int MAX_RESELLERS = 20;
    private static final Set<Lease.Origin> RESELLABLE =
            Set.of(Lease.Origin.RENT, Lease.Origin.BID, Lease.Origin.RESALE, Lease.Origin.HEDGE);

    /** Why these hours of a lease cannot be sold, if they cannot. */
    static Optional<String> obstacle(Lease lease, Window window) {
        String obstacle = null;
        if (!lease.isLive() || lease.holder() != lease.accountId) {
            obstacle = "is not reserved or running, or has been transferred";
        } else if (lease.awaitsRent) {
            obstacle = "waits for a part of its rent";
        } else if (!isResellable(lease)) {
            obstacle = "is not a standard lease that was rented, bought or converted";
        } else if (window.startS() < lease.startS || window.endS() > lease.endS) {
            obstacle = "runs from " + Instant.ofEpochSecond(lease.startS) + " to " + Instant.ofEpochSecond(lease.endS)
                    + ", which must include the window";
        } else if (lease.resale != null) {
            obstacle = "is already offered as a whole";
        } else if (lease.resellers.size() >= MAX_RESELLERS) {
            obstacle = "has been resold too often";
        } else if (!lease.jobs.isEmpty() && window.startS() == lease.startS) {
            obstacle = "has jobs that wait for its start";
        } else if (lease.pricesMicros.subMap(window.startS(), window.endS()).values().stream()
                .anyMatch(price -> price != priceAt(lease, window.startS()))) {
            obstacle = "has several prices in the window; offer the hours of each apart";
        }
        return Optional.ofNullable(obstacle).map(text -> "lease " + lease.id + " " + text);
    }

    static boolean isResellable(Lease lease) {
        return lease.tier == Tier.STANDARD && RESELLABLE.contains(lease.origin);
    }

    /** The other GPUs of a lease, for the time of a part. */
    private static List<Placement> rest(Lease sold, Lease bought) {
        List<Placement> rest = new ArrayList<>();
        for (Placement whole : sold.during(bought.startS, bought.endS)) {
            int units = whole.units
                    - Slices.units(bought.placements.stream()
                            .filter(taken -> taken.node == whole.node)
                            .toList());
            if (units > 0) {
                rest.add(Slices.copy(whole, units, bought.startS, bought.endS));
            }
        }
        return rest;
    }

    private static long priceAt(Lease lease, long atS) {
        return lease.pricesMicros.floorEntry(atS).getValue();
    }

    /** Moves the taken slices of a lease to the new lease that has them, which is not yet stored. */
    void sell(Lease sold, Lease bought) {
        List<Placement> rest = rest(sold, bought);
        long fromS = bought.startS;
        long toS = bought.endS;
        long paidMicros = priceAt(sold, fromS);
        bought.buyFrom(sold.accountId, sold);
        bought.placements.stream()
                .filter(placement -> placement.costMicros == null)
                .forEach(placement -> placement.costMicros = paidMicros);
        if (sold.origin == Lease.Origin.RESALE) {
            leases.journal.leases().passCoversOn(sold, bought, paidMicros);
        }
        leases.journal.leases().coverResaleLoss(Held.rent(sold), bought, paidMicros);

        settlement.countResaleLoss(sold, bought.coverMicros);
        if (toS < sold.endS) {
            keep(
                    sold,
                    sold.during(toS, sold.endS).stream()
                            .map(placement -> Slices.copy(placement, placement.units, toS, sold.endS))
                            .toList());
        }
        tenancies
                .states()
                .note(
                        sold,
                        "resold " + bought.units + " from " + Instant.ofEpochSecond(fromS) + " to "
                                + Instant.ofEpochSecond(toS) + " at " + Amounts.decimal(bought.priceMicros()));

        boolean isImmediate = fromS <= clock.nowS();
        if (fromS > sold.startS) {
            Lease kept = rest.isEmpty() ? null : keep(sold, rest);
            leases.cut(sold, fromS);
            if (isImmediate && kept != null) {
                successions.linkAtOnce(kept, sold);
            }
        } else if (rest.isEmpty()) {
            // Any later hours are a lease of their own, and are not given up.
            leases.cut(sold, toS);
            leases.end(sold, "resold");
        } else {
            leases.cut(sold, toS);
            tenancies.bookings().replace(sold, rest);
        }
        if (isImmediate) {
            // In this transaction, or a plan would hold the sold GPUs for the seller's later hours.
            successions.review(sold);
        }
        settlement.releaseSurplus(sold, rest.isEmpty() ? toS : sold.endS);
    }

    /** Makes placements of a lease a lease of their own, on the same terms, with the offers of their hours. */
    private Lease keep(Lease whole, List<Placement> placements) {
        long fromS = placements.getFirst().fromS;
        Lease part =
                Slices.match(whole.model, placements, priceAt(whole, fromS)).lease(whole.accountId, whole.origin, null);
        part.pricesMicros.putAll(whole.pricesMicros.subMap(fromS, part.endS));
        tenancies.states().move(part, LeaseState.RESERVED);
        part.splitFrom(whole);
        leases.journal.leases().fundPart(whole, part);
        if (whole.origin == Lease.Origin.RESALE) {
            leases.journal.leases().splitCovers(whole, part);
        }
        leases.open(part);
        tenancies.states().note(part, "a part of lease " + whole.id);
        for (Order offer : List.copyOf(whole.offers)) {
            if (offer.window.startS() >= fromS && offer.window.endS() <= part.endS) {
                whole.offers.remove(offer);
                part.offers.add(offer);
                offer.leaseId = part.id;
            }
        }
        return part;
    }
}
