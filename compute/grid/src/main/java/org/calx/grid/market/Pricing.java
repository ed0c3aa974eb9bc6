package org.calx.grid.market;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.BuyerRate;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.Want;
import org.calx.grid.money.journal.DealRates;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.service.internal.tax.TaxRate;

/** What a cluster asks for a model. */
public final class Pricing {
    /** The guaranteed tier costs this much more than the standard one. */
    static final int GUARANTEE_PERCENT = 10;

    /** A dynamic price runs from this share of the index when idle to the next when sold out. */
    private static final int IDLE_PERCENT = 70;

    private static final int FULL_PERCENT = 130;
    private static final long REPRICE_S = 10;
    private static final long TICK_MICROS = 100;

    private final Grid grid;

    /** Prices the clusters of this grid. */
    public Pricing(Grid grid) {
        this.grid = grid;
    }

    /** Sets a price for new leases. */
    public Price set(Cluster cluster, Price price) {
        Amounts.micros("price.price", price.price());
        price.spotPrice().ifPresent(spot -> Amounts.micros("price.spot_price", spot));
        String model = price.model().toUpperCase(Locale.ROOT);
        if (!cluster.prices.containsKey(model) && cluster.prices.size() >= Registry.MAX_MODELS) {
            throw GridErrors.LIMIT_REACHED.because("a cluster prices at most " + Registry.MAX_MODELS + " models");
        }
        Price old = cluster.prices.put(model, price);
        if (old != null && !hasSameAmounts(old, price)) {
            cluster.priceTaxBps.remove(model);
        }
        if (venueRate().bps() > 0) {
            cluster.priceTaxBps.putIfAbsent(model, venueRate().bps());
        }
        cluster.pool(model).pricedS = 0;
        return price;
    }

    private static boolean hasSameAmounts(Price old, Price price) {
        return old.price().compareTo(price.price()) == 0
                && old.spotPrice()
                                .orElse(old.price())
                                .compareTo(price.spotPrice().orElse(price.price()))
                        == 0;
    }

    /** The price of a model that the cluster offers. */
    long priceMicros(Cluster cluster, String model, Tier tier) {
        Price price = cluster.prices.get(model);
        Cluster.Pool pool = cluster.pool(model);
        if (grid.nowS() - pool.pricedS >= REPRICE_S) {
            long floorMicros = listedMicros(cluster, model, Amounts.micros("price", price.price()));
            pool.priceMicros = price.dynamic()
                    ? dynamicMicros(
                            pool,
                            floorMicros,
                            indexMicros(model, cluster.region)
                                    .map(DealRates.of(grid).listed(cluster.accountId)::grossMicros)
                                    .orElse(floorMicros))
                    : floorMicros;
            pool.pricedS = grid.nowS();
        }
        return switch (tier) {
            case SPOT ->
                price.spotPrice()
                        .map(spot -> listedMicros(cluster, model, Amounts.micros("spot_price", spot)))
                        .orElse(pool.priceMicros);
            case STANDARD -> pool.priceMicros;
            case GUARANTEED -> Math.ceilDiv(pool.priceMicros * (100 + GUARANTEE_PERCENT), 100);
        };
    }

    /** The mean price of an interval, after any fall of the price of unsold hours. */
    long priceMicros(Cluster cluster, String model, Tier tier, long fromS, long toS) {
        long priceMicros = priceMicros(cluster, model, tier);
        Cluster.Fall fall = tier == Tier.STANDARD ? cluster.falls.get(model) : null;
        long nowS = grid.nowS();
        return fall == null
                ? priceMicros
                : Math.min(
                        priceMicros,
                        Math.ceilDiv(fall.meanMicros(priceMicros, fromS - nowS, toS - nowS), TICK_MICROS)
                                * TICK_MICROS);
    }

    /** The price of a new lease, which is above the listed one if its buyer pays more VAT. */
    long priceMicros(Cluster cluster, Want want, int buyerId) {
        DealRates rates = DealRates.of(grid);
        return rates.listed(cluster.accountId)
                .convertMicros(
                        priceMicros(cluster, want.model(), want.tier(), want.fromS(), want.toS()),
                        rates.agreed(cluster.accountId, buyerId, want.fromS(), want.toS()));
    }

    /** Today's price of a lease's machines, at the lease's rate of VAT. */
    long priceMicros(Cluster cluster, Lease lease) {
        return DealRates.of(grid)
                .forLeaseMicros(cluster.accountId, priceMicros(cluster, lease.model, lease.tier), lease);
    }

    /** The rates of VAT of a match. The price of resold hours keeps that of their first deal. */
    BuyerRate buyerRate(Match match) {
        Want want = match.want();
        if (match.offer() != null && match.offer().order().isResale) {
            return resaleRate(match.offer().source(), match.offer().order().accountId, want);
        }
        if (match.resold() != null) {
            return resaleRate(match.resold(), match.resold().accountId, want);
        }
        long bps = agreedRate(match.cluster(), want).bps();
        return new BuyerRate(bps, bps);
    }

    /** The price of a match with its buyer's VAT. */
    long grossMicros(Match match) {
        boolean isListed = match.offer() == null && match.resold() == null;
        return isListed ? match.priceMicros() : buyerRate(match).grossMicros(match.priceMicros());
    }

    /** The rates of resold hours, whose buyer pays both the provider and the reseller. */
    BuyerRate resaleRate(Lease source, int resellerId, Want want) {
        List<Integer> sellerIds = List.of(grid.cluster(source.clusterId).accountId, resellerId);
        return rate(source, sellerIds, want.purpose().accountId(), want.fromS(), want.toS());
    }

    /** The rates of the hours from a lease's end to a later time. */
    BuyerRate extensionRate(Lease lease, long toS) {
        return rate(lease, List.of(lease.seller), lease.accountId, lease.endS, toS);
    }

    private BuyerRate rate(Lease deal, List<Integer> sellerIds, int buyerId, long fromS, long toS) {
        if (deal.taxBps == null) {
            return new BuyerRate(null, null);
        }
        long bps = sellerIds.stream()
                .mapToLong(sellerId -> DealRates.of(grid).maxBps(sellerId, buyerId, fromS, toS))
                .reduce(deal.taxBps, Math::max);
        return new BuyerRate(deal.taxBps, bps);
    }

    /** The price of a new lease without VAT. */
    long netMicros(Cluster cluster, Want want, long priceMicros) {
        return agreedRate(cluster, want).netMicros(priceMicros);
    }

    private TaxRate agreedRate(Cluster cluster, Want want) {
        return DealRates.of(grid).agreed(cluster.accountId, want.purpose().accountId(), want.fromS(), want.toS());
    }

    /** The price of machines that replace those of a lease, at the lease's rate of VAT. */
    long costMicros(Match match, Lease lease) {
        return lease.atOwnRateMicros(
                match.priceMicros(), TaxRate.ofDeal(buyerRate(match).dealBps()));
    }

    /** A price keeps its net value when the venue's rate changes, if its provider's sales have that rate. */
    private long listedMicros(Cluster cluster, String model, long setMicros) {
        TaxRate now = venueRate();
        TaxRate then = new TaxRate(cluster.priceTaxBps.getOrDefault(model, now.bps()));
        return then.equals(now) || !now.equals(DealRates.of(grid).listed(cluster.accountId))
                ? setMicros
                : then.convertMicros(setMicros, now);
    }

    private TaxRate venueRate() {
        return grid.taxRules.flat(grid.nowS()).included();
    }

    private long dynamicMicros(Cluster.Pool pool, long floorMicros, long indexMicros) {
        long units = 0;
        long leased = 0;
        long nowS = grid.nowS();
        for (Node node : pool.nodes) {
            units += node.isDown() ? 0 : node.spec.units();
            leased += node.isDown() ? 0 : node.bookedUnits(nowS, true);
        }
        long bps = 100 * IDLE_PERCENT + 100 * (FULL_PERCENT - IDLE_PERCENT) * leased / Math.max(1, units);
        return Math.max(floorMicros, Math.ceilDiv(indexMicros * bps, 10_000 * TICK_MICROS) * TICK_MICROS);
    }

    /** The last fixing of the venue's product on the model, of the cluster's region if there is one. */
    private Optional<Long> indexMicros(String model, String region) {
        return grid.runtime
                .underlyings()
                .product(grid.runtime.venue().listings(), model, region, grid.settings.currency())
                .flatMap(product -> product.fixings.last())
                .map(published -> published.fixing().priceMicros());
    }
}
