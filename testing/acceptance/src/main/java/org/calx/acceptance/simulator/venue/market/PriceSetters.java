package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.model.Currency;
import tools.jackson.databind.JsonNode;

/** Customers who push a mark and then try to cash in. A quote that nobody trades must not move more money than it risks. */
record PriceSetters(Board board, Finance finance) {
    static final String CHECK = "quote-moves-more-than-it-risks";
    static final String CONTRACT = "security of a firm contract";

    private static final int MIN_LOTS = 5;
    private static final int WATCHED_MONTHS = 6;
    private static final int MIN_MOVE_PERCENT = 2;

    /** The round's other steps have had their effect by then, and a new quote has had none. */
    private static final Duration CALM = Duration.ofMinutes(2);

    private static final Duration STANDING = Duration.ofMinutes(11);

    List<Action> actions() {
        return List.of(
                board.inSession("market.push.quote", 0.45, this::quote).by(Trait.PROFIT_SEEKING),
                board.inSession("market.push.wash", 0.12, this::wash).by(Trait.RELATED));
    }

    private void wash(Turn turn) {
        String name = board.nearMonth(turn);
        int lots = Board.anyLots(turn, 10 * MIN_LOTS);
        BigDecimal price = board.price(name, turn.random().nextDouble(0.85, 1.15));
        turn.other(Trait.RELATED)
                .ifPresent(friend -> Board.against(
                        turn.as(friend),
                        name,
                        lots,
                        price,
                        () -> Board.order(turn, name, lots, price, Board.IMMEDIATE)));
    }

    private void quote(Turn turn) {
        World world = turn.world();
        List<String> months = board.months().subList(1, 4);
        // The emptiest month is the cheapest to push.
        String name = turn.chance(0.3)
                ? turn.pick(months)
                : months.stream()
                        .min(Comparator.comparing(month -> whole(board.ticker(month), "open_interest")))
                        .orElseThrow();
        int sign = turn.chance(0.5) ? 1 : -1;
        int lots = MIN_LOTS
                + whole(board.ticker(name), "open_interest") / turn.random().nextInt(3, 6);
        Board.order(
                turn,
                name,
                sign * lots,
                cents(board.index() * (1 + sign * turn.random().nextDouble(0.04, 0.1))),
                Board.FOR_THE_DAY + ", 'label': 'push', 'post_only': true, 'reject_post_only': false");
        world.later(CALM, "market.push.quote", () -> {
            Instant start = world.now();
            Map<String, Long> before = securities(world);
            double index = board.index();
            long mark = micros(board.ticker(name), "mark_price");
            world.later(STANDING, "market.push.quote", () -> {
                JsonNode ticker = board.ticker(name);
                long move = micros(ticker, "mark_price") - mark;
                world.note("the mark of %s goes from %s to %s: %s"
                        .formatted(name, money(mark), ticker.get("mark_price"), ticker.get("mark_evidence")));
                if (world.incidents().since(start).isEmpty()
                        && index == board.index()
                        && isQuoted(ticker.path("mark_evidence"))
                        && 100 * sign * move > MIN_MOVE_PERCENT * micros(BigDecimal.valueOf(index))) {
                    compare(world, before, Math.max(stake(board, start), Math.abs(move) * lots * Board.HOURS_PER_LOT));
                }
                cashIn(turn, sign);
            });
        });
    }

    private static void compare(World world, Map<String, Long> before, long stake) {
        Map<String, BigDecimal> changes = new TreeMap<>();
        securities(world).forEach((party, required) -> {
            long change = Math.abs(required - before.getOrDefault(party, required));
            if (change > Currency.MICROS) {
                changes.put(party, money(change));
            }
        });
        if (changes.values().stream().mapToLong(Fields::micros).sum() > stake) {
            world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    CHECK,
                    "at an unchanged index, untraded quotes that risk %s change what must be secured by %s"
                            .formatted(money(stake), changes),
                    CONTRACT);
        }
    }

    private void cashIn(Turn turn, int sign) {
        for (JsonNode contract : contracts(turn.customer())) {
            if (contract.get(is(contract, "side", "buyer") ? "provider_security" : "buyer_security")
                    .hasNonNull("call_due_s")) {
                turn.customer()
                        .api()
                        .attempt("private/grid.terminate_contract", "'contract_id': %s", contract.get("contract_id"));
            }
        }
        if (turn.chance(0.5)) {
            turn.call("private/cancel_by_label", "'label': 'push'");
        } else if (sign > 0) {
            new Investors(finance).redeem(turn);
        } else {
            new Investors(finance).invest(turn);
        }
    }

    static boolean isQuoted(JsonNode evidence) {
        return is(evidence, "rule", "bid", "ask", "quotes");
    }

    /** The micros that the quotes which have set marks since a time would lose against the index if they were all taken. */
    static long stake(Board board, Instant since) {
        return board.months().stream()
                .limit(WATCHED_MONTHS)
                .map(board::ticker)
                .filter(ticker -> isQuoted(ticker.path("mark_evidence"))
                        && ticker.at("/mark_evidence/timestamp").asLong(0) >= since.toEpochMilli())
                .mapToLong(ticker -> Board.HOURS_PER_LOT
                        * whole(ticker, "mark_evidence/lots")
                        * Math.abs(micros(ticker, "mark_price") - micros(ticker, "mark_evidence/reference_price")))
                .sum();
    }

    /** A customer's running firm contracts. */
    static List<JsonNode> contracts(Customer customer) {
        return rows(customer.api().read("private/grid.get_contracts", "").get("contracts"), "state", "active");
    }

    private static Map<String, Long> securities(World world) {
        Map<String, Long> required = new TreeMap<>();
        world.customers().forEach(customer -> contracts(customer)
                .forEach(contract -> required.put(
                        customer + " under contract " + contract.get("contract_id"),
                        micros(contract, text(contract, "side") + "_security/required"))));
        return required;
    }
}
