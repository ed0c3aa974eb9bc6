package org.calx.acceptance.simulator.venue.machines;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Rows;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** The simulated machines and their market, for the actions and checks of other areas. */
public final class Machines {
    public static final int GPUS_PER_NODE = SimulatedGpus.PER_NODE;

    private final Scene scene;

    Machines(Scene scene) {
        this.scene = scene;
    }

    /** Returns the compute market's stored deals. */
    public GridStore store() {
        return scene.store;
    }

    /** Returns the customers who have machines. */
    public List<Customer> providers() {
        return scene.clusters.listed().stream()
                .map(cluster -> cluster.owner)
                .distinct()
                .filter(owner -> !owner.hasLeft())
                .toList();
    }

    /** Returns the GPU-seconds that the engines have delivered under a lease's number. */
    public long deliveredGpuS(long place) {
        return scene.clusters
                .truths()
                .mapToLong(truth -> truth.deliveredUnitS(place, 0, scene.nowS()))
                .sum();
    }

    /** Returns a price between two multiples of today's list price. */
    public static BigDecimal price(Turn turn, double minFactor, double maxFactor) {
        return Draws.price(turn, minFactor, maxFactor);
    }

    /** Makes a customer the provider of one node. */
    public void join(Turn turn) {
        scene.clusters.join(turn, 1);
        scene.world.venue().runFor(Duration.ofSeconds(1));
    }

    /** Stops a provider's working nodes for a time. */
    public void switchOff(Customer provider, Duration time) {
        clustersOf(provider)
                .filter(Cluster::isWhole)
                .forEach(cluster -> Breakdowns.fail(scene, cluster, cluster.nodes, time));
    }

    /** Sets the price of all a provider's machines. */
    public void ask(Customer provider, BigDecimal price) {
        clustersOf(provider).forEach(cluster -> provider.api()
                .call(
                        Scene.GRID + "set_price",
                        "'cluster_id': %s, 'price': {'model': '%s', 'price': %s, 'spot_price': %s, 'dynamic': false, 'spare_nodes': 0}",
                        cluster.id(),
                        Draws.model(scene.world),
                        price,
                        price.divide(BigDecimal.TWO, RoundingMode.UP)));
    }

    /** Rents from one provider at its price, starting now. */
    public void rent(Turn buyer, Customer provider, int gpus, int hours) {
        clustersOf(provider)
                .findFirst()
                .ifPresent(cluster ->
                        Renters.rent(scene, buyer, gpus, BigDecimal.valueOf(hours), "'provider_id': " + cluster.id()));
    }

    /** Signs a contract at a fixed price that starts with the next hour. */
    public void sign(Turn buyer, Customer provider, int gpus, int months, BigDecimal price) {
        JsonNode tenderId = Contractors.post(scene, buyer, gpus, Draws.laterS(buyer, 1), months, true);
        BigDecimal maxRent = Money.value(price(buyer, 1.5, 2), gpus * months * Contractors.MAX_MONTH_S);
        scene.allow(buyer, maxRent);
        scene.allow(buyer.as(provider), maxRent);
        provider.api().call(Scene.GRID + "answer_tender", "'tender_id': %s, 'price': %s", tenderId, price);
        Optional<JsonNode> shown = buyer.read(Scene.GRID + "get_tenders", "")
                .get("tenders")
                .valueStream()
                .filter(Rows.where("tender_id", tenderId))
                .flatMap(tender -> tender.get("answers").valueStream())
                .findFirst();
        shown.ifPresent(answer -> {
            JsonNode signed = buyer.call(
                    Scene.GRID + "accept_answer",
                    "'tender_id': %s, 'answer_id': %s",
                    tenderId,
                    answer.get("answer_id"));
            scene.awaitHolds();
            new ContractWatch(scene)
                    .onSigned(
                            answer,
                            buyer.read(Scene.GRID + "get_contract", "'contract_id': %s", signed.get("contract_id")));
        });
    }

    private Stream<Cluster> clustersOf(Customer provider) {
        return scene.clusters.listed().stream().filter(cluster -> cluster.owner == provider);
    }
}
