package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers who ask providers for a hedge, and turn futures into machines. */
final class Converters {
    private static final String FUTURE = "'instrument_name': '%s'";

    private Converters() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of(
                        "request-hedge",
                        0.12,
                        Converters::requestHedge,
                        "request_hedge",
                        "cancel_hedge_request",
                        "private/buy",
                        "private/sell"),
                actions.of("convert", 0.12, Converters::convert, "quote_basis", "convert", "cancel_basis"));
    }

    private static Optional<Turn> otherProvider(Scene scene, Turn turn) {
        return turn.any(scene.clusters.listed().stream()
                        .map(cluster -> cluster.owner)
                        .filter(owner -> owner.isPresent() && owner != turn.customer())
                        .toList())
                .map(turn::as);
    }

    /** Asks for next month's future, which a provider usually sells at its mark. */
    private static void requestHedge(Scene scene, Turn turn) {
        LocalDate next = scene.world.today().plusMonths(1);
        String pattern = "\\w+-\\d+" + next.getMonth().name().substring(0, 3) + next.getYear() % 100;
        JsonNode futures =
                turn.read("public/get_instruments", "'currency': '%s', 'kind': 'future'", Draws.model(scene.world));
        turn.any(futures, each -> each.get("instrument_name").asString().matches(pattern))
                .ifPresent(future -> {
                    String name = FUTURE.formatted(future.get("instrument_name").asString());
                    int lots = turn.random().nextInt(1, 4);
                    JsonNode request = turn.call(
                            GRID + "request_hedge",
                            "'request_id': '%s', 'side': 'buy', 'months': [{%s, 'lots': %s}]",
                            Draws.id(turn),
                            name,
                            lots);
                    otherProvider(scene, turn)
                            .filter(_ -> turn.chance(0.75))
                            .ifPresentOrElse(
                                    provider -> {
                                        BigDecimal price = turn.read("public/ticker", name)
                                                .get("mark_price")
                                                .decimalValue()
                                                .setScale(2, RoundingMode.HALF_UP);
                                        String order = name + ", 'amount': %s, 'price': %s, 'time_in_force': '%s'";
                                        provider.call("private/sell", order, lots, price, "good_til_day");
                                        turn.call("private/buy", order, lots, price, "immediate_or_cancel");
                                        if (turn.chance(0.4)) {
                                            convert(scene, turn, provider, name);
                                        }
                                    },
                                    () -> turn.call(
                                            GRID + "cancel_hedge_request",
                                            "'hedge_request_id': %s",
                                            request.get("hedge_request_id")));
                });
    }

    private static void convert(Scene scene, Turn turn) {
        scene.withFirst(
                turn,
                each -> each.read(GRID + "get_convertible_futures", "")
                        .valueStream()
                        .map(name -> FUTURE.formatted(name.asString()))
                        .filter(name -> "buy"
                                .equals(each.read("private/get_position", name)
                                        .get("direction")
                                        .asString()))
                        .findFirst(),
                (buyer, name) ->
                        otherProvider(scene, buyer).ifPresent(provider -> convert(scene, buyer, provider, name)));
    }

    private static void convert(Scene scene, Turn buyer, Turn provider, String future) {
        JsonNode quoteId = provider.call(
                        GRID + "quote_basis",
                        future + ", 'request_id': '%s', 'side': 'sell', 'lots': 2, 'basis': %s",
                        Draws.id(buyer),
                        Draws.price(buyer, 0.01, 0.08))
                .get("quote_id");
        try {
            JsonNode sum = buyer.call(GRID + "price_conversion", future + ", 'lots': 1, 'quote_id': %s", quoteId);
            BigDecimal rent = sum.get("rent").decimalValue();
            scene.allow(provider, rent);
            scene.allow(buyer, rent);
            JsonNode conversion = buyer.call(
                    GRID + "convert", "'request_id': '%s', 'quote_id': %s, 'lots': 1", Draws.id(buyer), quoteId);
            Deal deal = scene.deals.of(conversion.get("lease_id").asLong());
            deal.quoted(sum.get("price").decimalValue(), rent);

            scene.awaitHolds();
        } finally {
            provider.call(GRID + "cancel_basis", "'quote_id': %s", quoteId);
        }
    }
}
