package org.calx.grid.market.matching;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Order;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;

/**
 * Providers' offers whose windows have begun. They set no nodes aside: each is a price for so many of its cluster's free GPUs, so it
 * serves any size and any seconds, and takes no capacity from a rental that it does not serve.
 */
public record RunningOffers(GridClock clock, Table<Cluster> clusters) {
    /** The cluster's cheapest offer below a price that covers all of a demand. */
    public Optional<Order> best(Cluster cluster, Want want, long belowMicros) {
        return cluster.runningOffers.stream()
                .filter(offer -> want.tier() == Tier.STANDARD
                        && offer.priceMicros < belowMicros
                        && offer.window.model().equals(want.model())
                        && want.toS() <= offer.window.endS()
                        && offer.unusedGpus(want.fromS(), want.toS()) >= want.units())
                .min(Comparator.comparingLong(offer -> offer.priceMicros));
    }

    /** The same machines at the price of an offer, if one is cheaper. */
    public Match cheapen(Match match) {
        return best(match.cluster(), match.want(), match.priceMicros())
                .map(offer -> new Match(
                        match.want(),
                        match.cluster(),
                        match.placements(),
                        offer.priceMicros,
                        null,
                        new Match.Offer(offer, null)))
                .orElse(match);
    }

    /** Counts the hours of a stored lease against the offer that has priced its match, if one has. */
    public void use(Match match, Lease lease) {
        if (match.offer() != null && match.offer().order().isRunning) {
            use(match.offer().order(), lease, match.want().fromS(), match.want().toS());
        }
    }

    public void use(Order offer, Lease lease, long fromS, long toS) {
        offer.uses.removeIf(use -> use.toS() <= clock.nowS());
        offer.uses.add(new Order.Use(lease.id, lease.units, fromS, toS));
        lease.takeOfferPrice();
    }

    /** Puts the hours that a lease has lost at its end on offer again. */
    public void giveBack(Lease lease) {
        List<Order> offers = lease.hasOfferPrice ? clusters.require(lease.clusterId).runningOffers : List.of();
        for (Order offer : offers) {
            offer.uses.removeIf(use -> use.leaseId() == lease.id && use.toS() > lease.endS);
        }
    }
}
