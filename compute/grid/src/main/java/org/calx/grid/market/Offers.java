package org.calx.grid.market;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.grid.api.Renting.Offer;
import org.calx.grid.api.Renting.OfferFilter;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.green.Carbon;
import org.calx.grid.green.Certificates;
import org.calx.grid.market.matching.Packing;
import org.calx.grid.market.matching.Want;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Order;
import org.calx.grid.state.Platforms;
import org.calx.grid.state.Shape;

/** The price list. */
public final class Offers {
    private static final long WH_PER_MWH = 1_000_000;

    private final Grid grid;
    private final Matcher matcher;
    private final Pricing pricing;
    private final Carbon carbon;
    private final Certificates certificates;

    /** Lists the offers of this grid. */
    public Offers(Grid grid, Matcher matcher, Pricing pricing, Carbon carbon, Certificates certificates) {
        this.grid = grid;
        this.matcher = matcher;
        this.pricing = pricing;
        this.carbon = carbon;
        this.certificates = certificates;
    }

    /** By model and price. Machines that are sold out are listed with none available. */
    public List<Offer> list(OfferFilter filter) {
        return listSized(filter).stream().map(Sizing.Offer::offer).toList();
    }

    /** The same with what comes with each GPU or core. */
    public List<Sizing.Offer> listSized(OfferFilter filter) {
        Predicate<String> wanted =
                model -> filter.model().map(model::equalsIgnoreCase).orElse(true);
        Map<String, Long> greenMicros = certificates.bestAsksMicros();
        List<Sizing.Offer> offers = new ArrayList<>();
        for (Cluster cluster : grid.clusters.open()) {
            cluster.prices.keySet().stream()
                    .filter(wanted)
                    .filter(model -> matcher.sells(cluster, model) && grid.providers.isAdmitted(cluster))
                    .forEach(model ->
                            addOffers(offers, cluster, model, Optional.ofNullable(greenMicros.get(cluster.region))));
        }
        grid.clusters.open().stream()
                .flatMap(cluster -> cluster.runningOffers.stream())
                .filter(order -> wanted.test(order.window.model()))
                .forEach(order -> addRunning(offers, order));
        grid.resales.stream()
                .filter(lease ->
                        wanted.test(lease.model) && grid.providers.isAdmitted(grid.clusters.get(lease.clusterId)))
                .map(this::resale)
                .forEach(offers::add);
        offers.sort(Comparator.comparing(
                Sizing.Offer::offer, Comparator.comparing(Offer::model).thenComparing(Offer::price)));
        return offers;
    }

    private void addOffers(List<Sizing.Offer> offers, Cluster cluster, String model, Optional<Long> microsPerMwh) {
        long nowS = grid.nowS();
        List<Packing.Room> rooms = matcher.rooms(
                cluster, new Want(model, 1, nowS, nowS + Amounts.HOUR_S, Tier.STANDARD, GradeClass.C, null, 0));
        Map<Node, Integer> freeUnits =
                rooms.stream().collect(Collectors.toMap(Packing.Room::node, Packing.Room::units));
        long priceMicros = pricing.priceMicros(cluster, model, Tier.STANDARD);
        cluster.pool(model).nodes.stream()
                .filter(node -> node.isSellable(GradeClass.C, grid.clock) && node.isListed(nowS + 1))
                .sorted(Comparator.comparing(node -> node.gradeClass()))
                .collect(Collectors.groupingBy(
                        node -> List.of(node.gradeClass(), Platforms.of(node)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((_, nodes) -> offers.add(sized(
                        nodes,
                        new Offer(
                                model,
                                nodes.getFirst().gradeClass(),
                                standardUnits(nodes),
                                cluster.region,
                                cluster.name,
                                cluster.network(),
                                cluster.simulated,
                                nodes.stream()
                                        .mapToInt(node -> node.spec.units())
                                        .sum(),
                                nodes.stream()
                                        .mapToInt(node -> freeUnits.getOrDefault(node, 0))
                                        .sum(),
                                Amounts.decimal(priceMicros),
                                Optional.of(Amounts.decimal(pricing.priceMicros(cluster, model, Tier.SPOT))),
                                Optional.of(Amounts.decimal(pricing.priceMicros(cluster, model, Tier.GUARANTEED)))
                                        .filter(_ -> matcher.hasBond(cluster.accountId, 0)),
                                intensity(cluster),
                                microsPerMwh.flatMap(ask -> peakWatts(nodes)
                                        .map(watts -> Amounts.decimal(
                                                priceMicros + Math.ceilDiv(ask * watts, WH_PER_MWH))))))));
    }

    /** A running offer that is below the list price and has GPUs free for the next hour, or for what is left of it. */
    private void addRunning(List<Sizing.Offer> offers, Order order) {
        Cluster cluster = grid.cluster(order.clusterId);
        String model = order.window.model();
        if (!matcher.sells(cluster, model)
                || !grid.providers.isAdmitted(cluster)
                || order.priceMicros >= pricing.priceMicros(cluster, model, Tier.STANDARD)) {
            return;
        }
        long nowS = grid.nowS();
        long toS = Math.clamp(order.window.endS(), nowS + 1, nowS + Amounts.HOUR_S);
        List<Packing.Room> rooms =
                matcher.rooms(cluster, new Want(model, 1, nowS, toS, Tier.STANDARD, order.grade, null, 0));
        int gpus = Math.min(
                order.unusedGpus(nowS, toS),
                rooms.stream().mapToInt(Packing.Room::units).sum());
        if (gpus > 0) {
            String provider = cluster.name + ", on offer until " + Instant.ofEpochSecond(order.window.endS());
            offers.add(part(
                    rooms.stream().map(Packing.Room::node).toList(),
                    cluster,
                    provider,
                    new Part(model, order.grade, gpus, order.priceMicros)));
        }
    }

    private static Sizing.Offer sized(List<Node> nodes, Offer offer) {
        Shape share = nodes.stream().map(Node::share).reduce(Shape::min).orElse(Shape.ANY);
        return new Sizing.Offer(
                offer,
                Optional.of(share.cores()).filter(cores -> cores > 0),
                Shape.gib(share.memoryMib()),
                Shape.gib(share.diskMib()),
                Platforms.commonTo(nodes));
    }

    private Sizing.Offer resale(Lease lease) {
        Cluster cluster = grid.clusters.get(lease.clusterId);
        List<Node> nodes = lease.current(grid.nowS()).stream()
                .map(placement -> placement.node)
                .toList();
        String provider = "%s, resold %s to %s"
                .formatted(
                        cluster.name,
                        Instant.ofEpochSecond(Math.max(grid.nowS(), lease.resale.fromS())),
                        Instant.ofEpochSecond(lease.endS));
        return part(
                nodes, cluster, provider, new Part(lease.model, lease.grade, lease.units, lease.resale.priceMicros()));
    }

    /** Some of a cluster's GPUs at a price of their own. */
    private record Part(String model, GradeClass grade, int gpus, long priceMicros) {}

    private Sizing.Offer part(List<Node> nodes, Cluster cluster, String provider, Part part) {
        return sized(
                nodes,
                new Offer(
                        part.model(),
                        part.grade(),
                        standardUnits(nodes),
                        cluster.region,
                        provider,
                        cluster.network(),
                        cluster.simulated,
                        0,
                        part.gpus(),
                        Amounts.decimal(part.priceMicros()),
                        Optional.empty(),
                        Optional.empty(),
                        intensity(cluster),
                        Optional.empty()));
    }

    private Optional<Integer> intensity(Cluster cluster) {
        return carbon.meanIntensity(cluster.region, grid.nowS(), grid.nowS() + 1)
                .map(grams -> (int) Math.round(grams));
    }

    private static BigDecimal standardUnits(List<Node> nodes) {
        return nodes.stream()
                .map(node -> node.spec.grade().standardUnits())
                .min(Comparator.naturalOrder())
                .orElse(BigDecimal.ZERO);
    }

    /** The highest power of one unit among the latest readings. */
    private static Optional<Integer> peakWatts(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.health != null)
                .flatMap(node -> node.health.powerW().map(watts -> watts / node.spec.units()).stream())
                .max(Comparator.naturalOrder());
    }
}
