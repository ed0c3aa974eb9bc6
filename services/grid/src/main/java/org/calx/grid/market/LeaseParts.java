package org.calx.grid.market;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.Settlement;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Order.Window;
import org.calx.grid.state.Placement;

/**
 * Cuts a resold part out of a lease. What stays its buyer's becomes up to three leases: the time before, the other GPUs, and the time after.
 * The first of them keeps the lease's number. The exchange holds one total for an account, so money moves between leases without a command.
 */
record LeaseParts(Grid grid, Leases leases, Settlement settlement) {
    private static final int MAX_RESELLERS = 20;
    private static final Set<Lease.Origin> RESELLABLE =
            Set.of(Lease.Origin.RENT, Lease.Origin.BID, Lease.Origin.RESALE, Lease.Origin.HEDGE);

    /** Why these hours of a lease cannot be sold, if they cannot. */
    static Optional<String> obstacle(Lease lease, Window window) {
        String obstacle = null;
        if (!lease.isLive() || lease.holder() != lease.accountId) {
            obstacle = "is not reserved or running, or has been transferred";
        } else if (lease.tier != Tier.STANDARD || !RESELLABLE.contains(lease.origin)) {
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

    private static long priceAt(Lease lease, long atS) {
        return lease.pricesMicros.floorEntry(atS).getValue();
    }

    /** Moves the taken slices of a lease to the new lease that has them, which is not yet stored. */
    void sell(Lease sold, Lease bought, List<Placement> rest) {
        long fromS = bought.startS;
        long toS = bought.endS;
        long paidMicros = priceAt(grid.changed(sold), fromS);
        bought.origin = Lease.Origin.RESALE;
        bought.seller = sold.accountId;
        bought.sourceId = sold.id;
        bought.contractId = sold.contract();
        bought.placements.stream()
                .filter(placement -> placement.costMicros == null)
                .forEach(placement -> placement.costMicros = paidMicros);
        if (sold.origin == Lease.Origin.RESALE) {
            long coverMicros = moveCovers(sold, bought);
            bought.resellers.add(reseller(sold.seller, paidMicros, coverMicros));
        }
        bought.coverMicros = takeHeld(sold, lossMicros(bought, paidMicros, bought.priceMicros()));

        settlement.countResaleLoss(sold, bought.coverMicros);
        if (toS < sold.endS) {
            keep(
                    sold,
                    sold.during(toS, sold.endS).stream()
                            .map(placement -> Slices.copy(placement, placement.units, toS, sold.endS))
                            .toList());
        }
        grid.note(
                sold,
                "resold " + bought.units + " from " + Instant.ofEpochSecond(fromS) + " to " + Instant.ofEpochSecond(toS)
                        + " at " + Amounts.decimal(bought.priceMicros()));
        if (fromS > sold.startS) {
            if (!rest.isEmpty()) {
                keep(sold, rest);
            }
            leases.cut(sold, fromS);
        } else if (rest.isEmpty()) {
            leases.end(sold, "resold");
        } else {
            leases.cut(sold, toS);
            Slices.replace(grid, sold, rest);
        }
        settlement.releaseSurplus(sold);
    }

    /** Makes placements of a lease a lease of their own, on the same terms, with the offers of their hours. */
    private void keep(Lease whole, List<Placement> placements) {
        long fromS = placements.getFirst().fromS;
        Lease part =
                Slices.match(whole.model, placements, priceAt(whole, fromS)).lease(whole.accountId, whole.origin, null);
        part.pricesMicros.putAll(whole.pricesMicros.subMap(fromS, part.endS));
        part.state = LeaseState.RESERVED;
        part.grade = whole.grade;
        part.region = whole.region;
        part.seller = whole.seller;
        part.sourceId = whole.sourceId;
        part.contractId = whole.contract();
        part.userId = whole.userId;
        part.idleLimitS = whole.idleLimitS;
        part.isTraded = whole.isTraded;
        part.allInMicros = whole.allInMicros;
        part.heldMicros = takeHeld(whole, part.valueMicros(fromS, part.endS));
        part.coverMicros = whole.origin == Lease.Origin.RESALE ? moveCovers(whole, part) : 0;
        leases.open(part);
        grid.note(part, "a part of lease " + whole.id);
        for (Order offer : List.copyOf(whole.offers)) {
            if (offer.window.startS() >= fromS && offer.window.endS() <= part.endS) {
                whole.offers.remove(offer);
                part.offers.add(offer);
                grid.changed(offer).leaseId = part.id;
            }
        }
    }

    /** Gives a part of a resold lease its earlier resellers, each with the cover of its loss. @return the cover of the last seller's loss */
    private static long moveCovers(Lease whole, Lease part) {
        long costMicros = part.placements.getFirst().costMicros;
        for (Lease.Reseller earlier : whole.resellers) {
            long micros = Math.min(earlier.coverMicros, lossMicros(part, costMicros, earlier.priceMicros));
            earlier.coverMicros -= micros;
            part.resellers.add(reseller(earlier.accountId, earlier.priceMicros, micros));
            costMicros = earlier.priceMicros;
        }
        long micros = Math.min(whole.coverMicros, lossMicros(part, costMicros, whole.priceMicros()));
        whole.coverMicros -= micros;
        return micros;
    }

    private static Lease.Reseller reseller(int accountId, long priceMicros, long coverMicros) {
        Lease.Reseller reseller = new Lease.Reseller();
        reseller.accountId = accountId;
        reseller.priceMicros = priceMicros;
        reseller.coverMicros = coverMicros;
        return reseller;
    }

    private static long lossMicros(Lease part, long boughtMicros, long soldMicros) {
        return Amounts.valueMicros(Math.max(0, boughtMicros - soldMicros), part.units, part.endS - part.startS);
    }

    private static long takeHeld(Lease from, long micros) {
        long taken = Math.min(micros, from.heldMicros);
        from.heldMicros -= taken;
        return taken;
    }
}
