package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.number;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * Clients who share a broker's account. Each must be able to close against a price in the book, and their lots must add up
 * to the broker's. The broker runs only while they trade, because skipped time would break its connection.
 */
final class BrokerClients {
    private static final String CHECK = "broker-client-cannot-close";

    private static final List<String> CLIENTS = List.of("ann", "bob", "cem", "dora");
    private static final BigDecimal OWN_FUNDS = BigDecimal.valueOf(5_000);
    private static final Duration ROUTING = Duration.ofMillis(150);
    private static final Duration PATIENCE = Duration.ofSeconds(12);
    private static final Duration FUNDING = Duration.ofSeconds(2);
    private static final int MAX_ORDERS = 6;
    private static final int MAX_SLICES = 10;
    private static final int COMMISSION_PER_LOT = 2;
    /** An average price has six decimals. */
    private static final long ROUNDING_MICROS = 500_000;

    private final Board board;
    private Customer account;
    private Instant opened;
    private BrokerProcess broker;
    private int orderCount;
    private BigDecimal advanced = BigDecimal.ZERO;

    BrokerClients(Board board) {
        this.board = board;
    }

    List<Action> actions() {
        return List.of(board.inSession("market.broker", 0.12, turn -> turn.any(turn.world().customers().stream()
                                .filter(each -> each.isPresent() && !Speculators.isCareless(each))
                                .toList())
                        .map(turn::as)
                        .ifPresent(this::trade))
                .whole());
    }

    private void trade(Turn dealer) {
        World world = dealer.world();
        boolean isNew = account == null;
        // After a restore, a person must settle the breaks between the broker's journal and the venue.
        if (!world.incidents().isHealthy()
                || !isNew
                        && !world.incidents()
                                .since(opened, Incident.Kind.RESTORE)
                                .isEmpty()) {
            return;
        }
        if (isNew) {
            opened = world.now();
            account = world.openAccount("broker", Set.of());
            account.standAside();
            world.bank().deposit(account, OWN_FUNDS);
        }
        try (BrokerProcess running = new BrokerProcess(world, account, board.model())) {
            broker = running;
            if (isNew) {
                CLIENTS.forEach(client -> admit(dealer, client));
                world.venue().runFor(FUNDING);
            }
            compareLots(world);
            fundShortfalls(world);
            CLIENTS.forEach(client -> compareMargin(world, client));
            for (int step = dealer.random().nextInt(6, 12); step > 0; step--) {
                String client = dealer.pick(CLIENTS);
                long before = cashLessCost(client);
                int earlierOrders = orderCount;
                world.guard("market.broker", () -> act(dealer, client));
                world.venue().runFor(ROUTING);
                expectCash(world, client, before - costOfOrdersAfter(client, earlierOrders));
            }
            compareLots(world);
        }
    }

    /** As the manual asks of a broker. In a shared account, one client's debt would otherwise keep the others from closing. */
    private void fundShortfalls(World world) {
        BigDecimal lacking = cents(broker.call("GET", "accounts", "")
                .valueStream()
                .mapToDouble(credit ->
                        Math.max(0, number(credit, "margin") - number(credit, "cash") - number(credit, "floating")))
                .sum());
        if (lacking.compareTo(advanced) > 0) {
            world.bank().deposit(account, lacking.subtract(advanced));
            advanced = lacking;
            world.venue().runFor(FUNDING);
        }
    }

    private void admit(Turn turn, String client) {
        BigDecimal amount =
                cents(board.index() * turn.random().nextInt(1_500, 6_000) * (client.equals(CLIENTS.getLast()) ? 3 : 1));
        broker.call(
                "POST",
                "clients",
                "'client': '%s', 'price_band_percent': 10, 'commission_per_lot': %s",
                client,
                COMMISSION_PER_LOT);
        // The second entry repeats the reference, and must change nothing.
        for (int entry = 0; entry < 2; entry++) {
            broker.call(
                    "POST",
                    "payments",
                    "'client': '%s', 'reference': '%<s', 'currency': '%s', 'amount': %s",
                    client,
                    turn.world().setup().currency(),
                    amount);
        }
        expectCash(turn.world(), client, micros(amount));
        turn.world().bank().deposit(account, amount);
    }

    private void act(Turn dealer, String client) {
        List<String> months = board.months().subList(1, 3);
        Map<String, Integer> held = lots(List.of(broker.call("GET", "account", "'client': '%s'", client)));
        // Most clients hold one month at a time, so closing lowers their risk. One builds spreads.
        boolean isOutright = !client.equals(CLIENTS.getLast());
        if (isOutright && held.size() == 1) {
            held.forEach((name, lots) -> close(dealer, client, name, -lots));
        } else if (isOutright) {
            fills(dealer, client, dealer.pick(months), Board.anyLots(dealer, 20));
        } else {
            // The steps get smaller after each rejection.
            int lots = dealer.random().nextInt(15, 40)
                    * (held.getOrDefault(months.getFirst(), Board.anyLots(dealer, 1)) > 0 ? 1 : -1);
            for (int order = 0; order < MAX_ORDERS && lots != 0; order++) {
                lots /= fills(dealer, client, months.getFirst(), lots) && fills(dealer, client, months.getLast(), -lots)
                        ? 1
                        : 2;
            }
        }
    }

    private boolean fills(Turn dealer, String client, String name, int lots) {
        BigDecimal price = board.price(name, 1);
        Board.against(dealer, name, lots, price, () -> {
            submit(dealer.world(), client, name, lots, price);
            cancelRest(client);
        });
        return is(lastOrder(client), "order/status", "filled");
    }

    private void close(Turn dealer, String client, String name, int lots) {
        World world = dealer.world();
        BigDecimal price =
                board.price(name, dealer.chance(0.7) ? 1 : dealer.random().nextDouble(0.92, 1.08));
        Board.against(dealer, name, lots, price, () -> {
            if (dealer.chance(0.7)) {
                // The dealer quotes both sides.
                int sign = Integer.signum(lots);
                Board.order(dealer, name, sign, cents(price.doubleValue() * (1 - sign * 0.01)), ", 'label': 'dealer'");
            }
            JsonNode answer = submit(world, client, name, lots, price);
            if (is(lastOrder(client), "order/status", "open")) {
                world.venue().runFor(PATIENCE);
            }
            JsonNode order = answer.has("error") ? answer : lastOrder(client).get("order");
            if (!is(order, "status", "filled")
                    && !rows(
                                    rows(dealer.read("private/get_open_orders", ""), "label", "dealer"),
                                    "direction",
                                    Board.side(-lots))
                            .isEmpty()) {
                List<JsonNode> listing = rows(broker.call("GET", "routes", "").at("/0/listings"), "instrument", name);
                world.violate(
                        Promise.WAY_OUT,
                        CHECK,
                        "%s cannot close %s lots of %s against a resting order at %s: %s %s"
                                .formatted(client, -lots, name, price, order, listing));
            }
            cancelRest(client);
        });
    }

    /** Without options or orders, a client's margin is what the venue would hold for its lots alone. */
    private void compareMargin(World world, String client) {
        JsonNode credit = broker.call("GET", "account", "'client': '%s'", client);
        Map<String, Integer> held = lots(List.of(credit));
        if (held.isEmpty()) {
            return;
        }
        JsonNode answer = account.api()
                .read(
                        "private/calx.what_if",
                        "'add_positions': false, 'simulated_positions': %s",
                        ApiJson.MAPPER.writeValueAsString(held));
        JsonNode alone = rows(
                        answer.get("currencies"), "currency", world.setup().currency())
                .getFirst();
        long expected = micros(
                decimal(alone, "requirement").max(alone.path("stress_margin").asDecimal(BigDecimal.ZERO)));
        if (Math.abs(micros(credit, "margin") - expected) > ROUNDING_MICROS) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "broker-margin",
                    "%s is charged %s for %s, and the venue holds %s"
                            .formatted(client, credit.get("margin"), held, money(expected)));
        }
    }

    private JsonNode submit(World world, String client, String name, int lots, BigDecimal price) {
        world.venue().runFor(ROUTING);
        JsonNode answer = broker.call(
                "POST",
                "orders",
                "'client': '%s', 'client_order_id': '%s', 'instrument': '%s', 'side': '%s', 'lots': %s, 'limit_price': %s",
                client,
                ++orderCount,
                name,
                Board.side(lots),
                Math.abs(lots),
                price);
        for (int slice = 0; slice < MAX_SLICES && is(lastOrder(client), "order/status", "open"); slice++) {
            world.venue().runFor(ROUTING);
        }
        return answer;
    }

    private JsonNode lastOrder(String client) {
        return broker.call("GET", "orders/" + orderCount, "'client': '%s'", client);
    }

    private void cancelRest(String client) {
        if (is(lastOrder(client), "order/status", "open")) {
            broker.call("DELETE", "orders/" + orderCount, "'client': '%s'", client);
        }
    }

    static Map<String, Integer> lots(Iterable<JsonNode> accounts) {
        Map<String, Integer> lots = new TreeMap<>();
        accounts.forEach(each -> each.get("positions")
                .forEachEntry((name, position) -> lots.merge(name, whole(position, "lots"), Integer::sum)));
        lots.values().removeIf(net -> net == 0);
        return lots;
    }

    /** Only payments, trades and expiries change this, and no settlement does. */
    private long cashLessCost(String client) {
        JsonNode credit = broker.call("GET", "account", "'client': '%s'", client);
        return micros(credit, "cash") - micros(sum(credit.get("positions"), "cost"));
    }

    private long costOfOrdersAfter(String client, int earlierOrders) {
        return IntStream.rangeClosed(earlierOrders + 1, orderCount)
                .mapToObj(id -> broker.call("GET", "orders/" + id, "'client': '%s'", client)
                        .path("order"))
                .filter(JsonNode::isObject)
                .mapToLong(order -> whole(order, "filled_lots")
                        * (COMMISSION_PER_LOT * Currency.MICROS
                                + (is(order, "side", "buy") ? 1 : -1)
                                        * micros(order, "average_price")
                                        * Board.HOURS_PER_LOT))
                .sum();
    }

    private void expectCash(World world, String client, long expected) {
        long booked = cashLessCost(client);
        if (Math.abs(booked - expected) > ROUNDING_MICROS) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "broker-books",
                    "%s's cash less the cost of positions is %s instead of %s"
                            .formatted(client, money(booked), money(expected)));
        }
    }

    private void compareLots(World world) {
        world.venue().runFor(ROUTING);
        Map<String, Integer> atVenue = new TreeMap<>();
        Board.positions(account).forEach(position -> atVenue.put(text(position, Board.NAME), whole(position, "size")));
        Map<String, Integer> booked = lots(broker.call("GET", "accounts", ""));
        if (!booked.equals(atVenue)) {
            world.violate(
                    Promise.MONEY_IS_EXPLAINED,
                    "broker-books",
                    "the broker's clients hold %s, and its account %s".formatted(booked, atVenue));
        }
    }
}
