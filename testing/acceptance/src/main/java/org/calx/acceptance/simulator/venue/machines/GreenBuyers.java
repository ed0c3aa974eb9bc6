package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;

/** A registry of simulated energy certificates and carbon credits, their sellers, and buyers who retire them. */
final class GreenBuyers {
    private GreenBuyers() {}

    /** The first customer is the registry. The venue may open some accounts of its own before. */
    static void configure(Setup setup) {
        Path file = setup.write(
                "carbon.csv",
                IntStream.range(0, 24)
                        .mapToObj(hour -> "%s,%s,%s\n"
                                .formatted(
                                        Cluster.REGION,
                                        setup.firstDate().atTime(hour, 0).toInstant(ZoneOffset.UTC),
                                        300 + 10 * hour))
                        .collect(Collectors.joining("", "zone,hour_utc,g_co2_per_kwh_lifecycle\n", "")));
        setup.addSetting("services.grid.carbon-file = \"" + file + "\"");
        setup.addSetting("services.grid.certificate-registries = [\"1\", \"2\", \"3\"]");
    }

    static List<Action> actions(Actions actions) {
        return List.of(actions.of(
                "green",
                0.15,
                GreenBuyers::retire,
                "import_certificates",
                "offer_certificates",
                "match_energy",
                "import_credits",
                "offer_credits",
                "offset_emissions"));
    }

    private static void retire(Scene scene, Turn seller) {
        Turn registry = seller.as(scene.world.allCustomers().getFirst());
        String block = "'account_id': %s, '%s': [{'issuer': 'simulated', 'serial': '" + Draws.id(seller) + "', %s}]";
        int sellerId = seller.customer().accountId();
        long hourS = (scene.nowS() / Draws.HOUR_S - 1) * Draws.HOUR_S;
        registry.call(
                GRID + "import_certificates",
                block,
                sellerId,
                "certificates",
                "'region': '%s', 'hour_s': %s, 'wh': 2000, 'technology': 'wind'".formatted(Cluster.REGION, hourS));
        registry.call(
                GRID + "import_credits",
                block,
                sellerId,
                "credits",
                "'project': 'forest', 'vintage': 2025, 'tonnes': 1");
        seller.call(GRID + "offer_certificates", "'region': '%s', 'price': %s", Cluster.REGION, seller.amount(5, 50));
        seller.call(GRID + "offer_credits", "'project': 'forest', 'price': %s", seller.amount(5, 50));
        seller.other()
                .ifPresent(other -> scene.withLease(
                        seller.as(other), lease -> lease.energyWh().isPresent(), (buyer, lease) -> {
                            scene.allow(buyer, BigDecimal.TEN);
                            Stream.of("match_energy", "offset_emissions")
                                    .forEach(method -> buyer.call(
                                            GRID + method, "'lease_id': %s, 'max_price': 50", lease.leaseId()));
                        }));
    }
}
