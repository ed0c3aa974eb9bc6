package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** A new provider who signs a contract and then loses its only node, so that the contract is closed out. A story has at most one. */
record FailingProvider(Scene scene, Turn buyer, Turn provider) {
    private static final String NAME = "fay";
    private static final String FINANCE = "private/finance.";

    /** The time to notice an outage, to let its cure lapse, and to notice that. */
    private static final Duration DEFAULT_TIME = Duration.ofHours(144);

    private static final Duration WORKING_TIME = Duration.ofHours(5);
    private static final Duration ANSWER_TIME = Duration.ofHours(80);
    private static final int TESTED_MONTHS = 3;

    static List<Action> actions(Actions actions) {
        return List.of(actions.of(
                "contract-default",
                0.5,
                FailingProvider::begin,
                "post_tender",
                "answer_tender",
                "accept_answer",
                "test_damages",
                FINANCE + "offer_lease_receivable",
                FINANCE + "buy_lease_receivable"));
    }

    private static void begin(Scene scene, Turn turn) {
        World world = scene.world;
        Duration spare = Duration.between(
                        world.now(), world.setup().endOfDay(world.setup().days() - 1))
                .minus(DEFAULT_TIME);
        if (spare.isNegative()
                || !world.incidents().isHealthy()
                || world.allCustomers().stream().anyMatch(each -> NAME.equals(each.name()))) {
            return;
        }
        Customer provider = world.openAccount(NAME, Set.of());
        provider.standAside();
        new FailingProvider(scene, turn.as(world.allCustomers().getFirst()), turn.as(provider))
                .play(spare.compareTo(ANSWER_TIME) > 0 && turn.chance(0.6));
    }

    /** Either the damages of a fixed price are tested by a tender, or a month at the index was sold to an investor. */
    private void play(boolean isTested) {
        scene.clusters.join(provider, 1);
        Cluster cluster = scene.clusters.all().getLast();
        scene.world.venue().runFor(Duration.ofSeconds(1));
        BigDecimal cash = Draws.price(buyer, 3_000, 4_000);
        scene.world.bank().deposit(provider.customer(), cash);
        scene.allow(buyer, cash);
        JsonNode tenderId =
                Contractors.post(scene, buyer, 1, Draws.laterS(buyer, 1), isTested ? TESTED_MONTHS : 1, isTested);
        answer(provider, tenderId, isTested ? Draws.price(buyer, 0.9, 1) : Draws.price(buyer, 0.01, 0.1));
        signBest(tenderId).ifPresent(contractId -> {
            scene.world.later(
                    WORKING_TIME, "losing a node", () -> Breakdowns.fail(scene, cluster, cluster.nodes, DEFAULT_TIME));
            if (isTested) {
                scene.whenHealthy(DEFAULT_TIME, "testing damages", () -> testDamages(contractId));
            } else {
                buyer.other().map(buyer::as).ifPresent(investor -> sellRent(contractId, investor));
            }
        });
    }

    private void answer(Turn seller, JsonNode tenderId, BigDecimal price) {
        scene.allow(seller, Money.value(price, TESTED_MONTHS * Contractors.MAX_MONTH_S));
        seller.customer().api().attempt(GRID + "answer_tender", "'tender_id': %s, 'price': %s", tenderId, price);
    }

    private Optional<JsonNode> signBest(JsonNode tenderId) {
        return buyer.any(
                        buyer.read(GRID + "get_tenders", "").get("tenders"),
                        tender -> tender.get("tender_id").equals(tenderId)
                                && !tender.get("answers").isEmpty())
                .map(tender -> Contractors.sign(scene, buyer, tenderId, tender.at("/answers/0")));
    }

    private void testDamages(JsonNode contractId) {
        buyer.call(GRID + "test_damages", "'contract_id': %s", contractId);
        JsonNode tenderId = buyer.read(GRID + "get_contract", "'contract_id': %s", contractId)
                .at("/replacement/tender_id");
        boolean isCheaper = buyer.chance(0.3);
        scene.clusters.listed().stream()
                .map(cluster -> cluster.owner)
                .filter(Customer::isPresent)
                .forEach(rival -> answer(
                        buyer.as(rival),
                        tenderId,
                        isCheaper ? Draws.price(buyer, 0.7, 0.9) : Draws.price(buyer, 1.1, 1.4)));
        scene.whenHealthy(ANSWER_TIME, "signing a replacement", () -> signBest(tenderId));
    }

    /** The provider then withdraws what it has, so that only its deposit is left for the investor. */
    private void sellRent(JsonNode contractId, Turn investor) {
        JsonNode statement = provider.call(GRID + "get_lease_statement", "'lease_id': %s", contractId);
        BigDecimal face = Draws.price(buyer, 150, 400);
        provider.customer().allow("finance", face);
        JsonNode offer = provider.call(
                FINANCE + "offer_lease_receivable",
                "'request_id': '%s', 'terms': {'lease': %s, 'face': %s}",
                Draws.id(buyer),
                statement,
                face);
        investor.customer()
                .allow("finance", investor.customer().money("balance").max(face));
        investor.call(
                FINANCE + "buy_lease_receivable", "'request_id': '%s', 'id': %s", Draws.id(buyer), offer.get("id"));
        scene.awaitHolds();
        provider.call(
                "private/withdraw",
                "'currency': '%s', 'amount': %s, 'address': '%s'",
                scene.world.setup().currency(),
                provider.customer().money("available_withdrawal_funds").toPlainString(),
                provider.customer().bankAccount());
    }
}
