package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import tools.jackson.databind.JsonNode;

/** Customers who trade future hours: in the lease book, by resale and at auctions. */
final class BookTraders {
    private static final String ORDER = "'request_id': '%s', 'gpus': %s, 'start_s': %s, 'hours': %s, 'price': %s, ";

    private BookTraders() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of(
                        "bid",
                        0.2,
                        (scene, turn) -> bid(
                                scene,
                                turn,
                                Draws.gpus(turn),
                                Draws.laterS(turn, 100),
                                Draws.hours(turn, 72),
                                Draws.price(turn, 0.8, 1.2)),
                        "buy"),
                actions.of("offer", 0.1, BookTraders::offerNodes, "sell", "buy"),
                actions.of("sell-part", 0.25, BookTraders::sellPart, "sell", "buy"),
                actions.of("resell", 0.1, BookTraders::resell, "resell", "rent"),
                actions.of("sell-idle", 0.1, BookTraders::sellIdle, "set_idle_floor", "rent"),
                actions.of("sell-months", 0.1, BookTraders::sellMonths, "sell", "buy"),
                actions.of("cancel-order", 0.1, BookTraders::cancel, "cancel_order"),
                actions.of("auction", 0.06, BookTraders::auction, "create_auction", "bid"));
    }

    private static void bid(Scene scene, Turn turn, int gpus, long startS, long hours, BigDecimal price) {
        scene.allow(turn, Money.value(price, gpus * hours * Draws.HOUR_S));
        JsonNode order = turn.call(
                GRID + "buy",
                ORDER + "'model': '%s', 'all_or_nothing': %s",
                Draws.id(turn),
                gpus,
                startS,
                hours,
                price,
                Draws.model(scene.world),
                turn.chance(0.2));
        scene.awaitHolds();
        turn.read(GRID + "get_order", "'order_id': %s", order.get("order_id"))
                .get("lease_ids")
                .forEach(lease -> scene.deals.of(lease.asLong()).quoted(price, null));
    }

    private static void offerNodes(Scene scene, Turn turn) {
        scene.withCluster(
                turn,
                (owner, cluster) -> offer(
                        scene,
                        owner,
                        SimulatedGpus.PER_NODE,
                        Draws.laterS(turn, 100),
                        Draws.hours(turn, 72),
                        "'cluster_id': %s, 'model': '%s'".formatted(cluster.id(), Draws.model(scene.world))));
    }

    private static boolean isResellable(Scene scene, LeaseView lease) {
        return lease.tier() == Tier.STANDARD
                && !scene.isOfJob(lease)
                && lease.endS() / Draws.HOUR_S > firstHour(scene, lease);
    }

    private static long firstHour(Scene scene, LeaseView lease) {
        return Math.ceilDiv(Math.max(lease.startS(), scene.nowS() + 1), Draws.HOUR_S);
    }

    private static void sellPart(Scene scene, Turn turn) {
        scene.withLease(turn, lease -> isResellable(scene, lease), (seller, lease) -> {
            long endHour = lease.endS() / Draws.HOUR_S;
            long startHour = firstHour(scene, lease)
                    + turn.random().nextLong(Math.clamp(endHour - firstHour(scene, lease), 1, 48));
            offer(
                    scene,
                    seller,
                    Math.min(lease.gpus(), Draws.gpus(turn)),
                    startHour * Draws.HOUR_S,
                    Math.min(endHour - startHour, Draws.hours(turn, 100)),
                    "'lease_id': " + lease.leaseId());
        });
    }

    /** Places an offer, for which another customer usually bids. */
    private static void offer(Scene scene, Turn seller, int gpus, long startS, long hours, String source) {
        BigDecimal price = Draws.price(seller, 0.7, 1.1);
        seller.call(GRID + "sell", ORDER + source, Draws.id(seller), gpus, startS, hours, price);
        seller.other()
                .filter(_ -> seller.chance(0.7))
                .ifPresent(buyer ->
                        bid(scene, seller.as(buyer), gpus, startS, hours, price.max(Draws.price(seller, 0.7, 1.1))));
    }

    private static void resell(Scene scene, Turn turn) {
        scene.withLease(turn, lease -> isResellable(scene, lease), (seller, lease) -> {
            if (lease.resalePrice().isPresent()) {
                seller.call(GRID + "resell", "'lease_id': %s", lease.leaseId());
                return;
            }
            BigDecimal price = Draws.price(turn, 0.7, 1.05);
            long startS = firstHour(scene, lease) * Draws.HOUR_S;
            long hours = Math.min((lease.endS() - startS) / Draws.HOUR_S, Draws.hours(turn, 100));
            seller.call(GRID + "resell", "'lease_id': %s, 'price': %s, 'from_s': %s", lease.leaseId(), price, startS);
            seller.other()
                    .ifPresent(buyer -> Renters.rent(
                            scene, turn.as(buyer), lease.gpus(), BigDecimal.valueOf(hours), "'start_s': " + startS));
        });
    }

    private static void sellIdle(Scene scene, Turn turn) {
        scene.withLease(turn, lease -> isResellable(scene, lease), (seller, lease) -> {
            seller.call(
                    GRID + "set_idle_floor",
                    "'lease_id': %s, 'price': %s",
                    lease.leaseId(),
                    Draws.price(turn, 0.5, 0.9));
            seller.other()
                    .ifPresent(buyer -> Renters.rent(
                            scene,
                            turn.as(buyer),
                            Math.min(lease.gpus(), Draws.gpus(turn)),
                            BigDecimal.ONE,
                            "'start_s': " + Math.max(lease.startS(), scene.nowS())));
        });
    }

    /** Offers the first hours of a contract's last month, while that is unpaid. */
    private static void sellMonths(Scene scene, Turn turn) {
        scene.withFirst(
                turn,
                each -> each.any(
                        each.read(GRID + "get_contracts", "").get("contracts"),
                        contract -> "buyer".equals(contract.get("side").asString())
                                && "active".equals(contract.get("state").asString())
                                && !lastMonth(contract).hasNonNull("lease_id")),
                (seller, contract) -> offer(
                        scene,
                        seller,
                        Math.min(contract.get("gpus").asInt(), Draws.gpus(turn)),
                        Math.ceilDiv(lastMonth(contract).get("start_s").asLong(), Draws.HOUR_S) * Draws.HOUR_S,
                        Draws.hours(turn, 100),
                        "'lease_id': " + contract.get("contract_id")));
    }

    private static JsonNode lastMonth(JsonNode contract) {
        return contract.get("months").get(contract.get("months").size() - 1);
    }

    private static void cancel(Scene scene, Turn turn) {
        scene.withFirst(
                turn,
                each -> each.any(each.read(GRID + "get_open_orders", ""), _ -> true),
                (owner, order) -> owner.call(GRID + "cancel_order", "'order_id': %s", order.get("order_id")));
    }

    private static void auction(Scene scene, Turn turn) {
        scene.withCluster(turn, (owner, cluster) -> {
            long closesS = Draws.laterS(turn, 24);
            int hours = Draws.hours(turn, 72);
            JsonNode auction = owner.call(
                    GRID + "create_auction",
                    "'request_id': '%s', 'cluster_id': %s, 'model': '%s', 'nodes': %s, 'start_s': %s, 'hours': %s, 'reserve_price': %s, 'closes_s': %s",
                    Draws.id(turn),
                    cluster.id(),
                    Draws.model(scene.world),
                    Math.ceilDiv(cluster.nodes.size(), 4),
                    closesS + Draws.DAY_S,
                    hours,
                    Draws.price(turn, 0.6, 0.8),
                    closesS);
            for (Turn bidder : scene.everybody(turn)
                    .filter(each -> each.customer() != cluster.owner && turn.chance(0.6))
                    .toList()) {
                BigDecimal price = Draws.price(turn, 0.8, 1.2);
                BigDecimal total = Money.value(price, SimulatedGpus.PER_NODE * hours * Draws.HOUR_S);
                scene.allow(bidder, total);
                JsonNode bid = bidder.call(
                        GRID + "bid",
                        "'request_id': '%s', 'auction_id': %s, 'nodes': 1, 'price': %s",
                        Draws.id(turn),
                        auction.get("auction_id"),
                        price);
                scene.deals.of(bid.get("lease_id").asLong()).quoted(price, total);
            }
        });
    }
}
