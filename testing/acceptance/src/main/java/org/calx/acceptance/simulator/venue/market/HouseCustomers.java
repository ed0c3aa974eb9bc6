package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** The house maker's customers: holders of capped hedges, who bring only the stated cash, and a reader of the list prices. */
final class HouseCustomers {
    private static final String EXECUTE = "private/execute_block_trade";
    private static final String COMPARE = "private/risk.compare_hedges";
    private static final String PREPARE = "private/risk.prepare_capped_hedge";
    private static final int MAX_HEDGERS = 4;
    private static final int MAX_LOTS = 64;
    private static final int YEAR_MONTHS = 12;

    /** A fifth of the rent, and fees. */
    private static final int MAX_LOCKED_PER_MILLE = 203;

    /** What the house may leave to a reader at one time, of its million. */
    private static final long MAX_READER_GAIN_MICROS = 6_000_000_000L;

    private record Holder(Customer customer, Instant since) {}

    private final Board board;
    private final List<Holder> holders = new ArrayList<>();
    private int count;
    private Client house;
    private Instant houseKeyTime;

    HouseCustomers(Board board) {
        this.board = board;
    }

    List<Action> actions() {
        return List.of(
                board.inSession("market.house.cap", 0.2, this::open, COMPARE, PREPARE),
                board.inSession("market.house.close", 0.1, turn -> turn.any(holders)
                        .ifPresent(holder -> close(turn.as(holder.customer)))),
                board.inSession("market.house.read-prices", 0.3, this::readPrices));
    }

    private void open(Turn turn) {
        World world = turn.world();
        if (count == MAX_HEDGERS
                || !world.setup().hasMaker()
                || !world.incidents().isHealthy()) {
            return;
        }
        int lots = Board.anyLots(turn, MAX_LOTS);
        int months = turn.random()
                .nextInt(1, Math.min(YEAR_MONTHS + 1, board.months().size()));
        String need = "'product': '%s', 'direction': '%s', 'amount': %d, 'months': %d"
                .formatted(board.model(), Board.side(lots), Math.abs(lots), months);
        JsonNode shown = turn.call(COMPARE, need).get("ways").path(1);
        if (!is(shown, "kind", "capped") || shown.has("obstacle")) {
            return;
        }
        Customer hedger = world.openAccount("capped" + ++count, Set.of());
        hedger.standAside();
        Instant since = world.now();
        world.bank().deposit(hedger, decimal(shown, "cash_at_worst"));
        JsonNode offer = hedger.api().call(PREPARE, need);
        Call trade = send(hedger, offer);
        holders.add(new Holder(hedger, since));
        long rentMicros = micros(offer, "price") * Math.abs(lots) * months * Board.HOURS_PER_LOT;
        if (!trade.isOk()
                || !offer.get("waits").asBoolean() && Board.positions(hedger).size() != months
                || micros(offer, "cash") > MAX_LOCKED_PER_MILLE * rentMicros / 1_000) {
            world.violate(
                    Promise.QUOTE_IS_KEPT,
                    "capped-hedge",
                    "%s was offered %s, and got %s".formatted(hedger, offer, trade));
        }
    }

    private static Call send(Customer customer, JsonNode offer) {
        return customer.api()
                .attempt(offer.get("waits").asBoolean() ? "private/verify_block_trade" : EXECUTE, offer.get("trade"));
    }

    /** Closes the customer's capped hedges, as far as the house offers that. */
    void close(Turn turn) {
        if (holders.stream().noneMatch(holder -> holder.customer == turn.customer())) {
            return;
        }
        for (JsonNode exit : turn.call("private/risk.get_capped_exits", "").get("exits")) {
            if (!exit.has("obstacle")) {
                Call trade = send(turn.customer(), exit);
                if (!trade.isOk() && turn.world().incidents().isHealthy()) {
                    turn.world().violate(Promise.WAY_OUT, "capped-exit", "an offered exit fails: " + trade);
                }
            }
        }
    }

    /** Counts what the house's quotes in the coming months would lose to somebody who knows today's list prices. */
    private void readPrices(Turn turn) {
        World world = turn.world();
        if (!world.setup().hasMaker() || !world.incidents().isHealthy() || !board.isWithinStress()) {
            return;
        }
        BigDecimal factor = world.setup()
                .price(board.model(), world.today())
                .divide(world.setup().price(board.model(), board.fixings().lastKey()), MathContext.DECIMAL64);
        Map<String, Long> values = new TreeMap<>();
        board.months().stream()
                .skip(1)
                .limit(YEAR_MONTHS)
                .forEach(month -> values.put(
                        month, micros(factor.multiply(decimal(board.ticker(month), "mark_evidence/reference_price")))));
        long gain = house(world)
                .call("private/get_open_orders", "")
                .valueStream()
                .filter(order -> values.containsKey(text(order, Board.NAME)))
                .mapToLong(order -> Math.max(
                                0,
                                (values.get(text(order, Board.NAME)) - micros(order, "price"))
                                        * (is(order, "direction", "sell") ? 1 : -1))
                        * (whole(order, "amount") - whole(order, "filled_amount"))
                        * Board.HOURS_PER_LOT)
                .sum();
        if (gain > MAX_READER_GAIN_MICROS) {
            world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "house-pays-reader",
                    "list prices are at %s times the last fixing's, and the house's quotes give away %s"
                            .formatted(factor, money(gain)));
        }
    }

    private Client house(World world) {
        if (house == null || world.incidents().erased(Incident.VENUE, houseKeyTime)) {
            house = world.venue().newKey(Setup.MAKER_ACCOUNT, "read");
            houseKeyTime = world.now();
        }
        return house;
    }

    /** A capped hedge is never called, even beyond the stress. */
    Check check(World world) {
        return new Check() {
            @Override
            public void daily() {
                holders.removeIf(holder -> holder.customer.hasLeft()
                        || !world.tally()
                                .judgesUnless("capped-hedge", world.incidents().erased(Incident.VENUE, holder.since)));
                for (Holder holder : holders) {
                    JsonNode summary = holder.customer.summary();
                    if (summary.hasNonNull("margin_call")
                            || micros(summary, "margin_balance") < micros(summary, "maintenance_margin")) {
                        world.violate(
                                Promise.QUOTE_IS_KEPT, "capped-hedge", holder.customer + " lacks cash: " + summary);
                    }
                }
            }
        };
    }
}
