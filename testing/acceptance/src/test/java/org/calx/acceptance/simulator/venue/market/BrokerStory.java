package org.calx.acceptance.simulator.venue.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.index.input.ObservationCsv;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A broker that runs for days at a venue of {@code calx init}. Dora has an account of her own there, and the others share the broker's. */
abstract class BrokerStory {
    static final List<String> CLIENTS = List.of("ann", "bob", "cem", "dora");
    static final int MAX_WAIT_SECONDS = 90;
    static final int LAST_DAY_OF_YEAR = 3;

    record Order(String client, int id, String instrument, int lots, String terms) {}

    @TempDir
    Path folder;

    final List<Order> orders = new ArrayList<>();
    World world;
    SimulatedVenue venue;
    BrokerProcess broker;
    Customer firm;
    Customer dora;
    Customer dealer;
    int payments;

    @BeforeEach
    void open() throws IOException {
        LocalDate first = LocalDate.of(2026, 12, 28);
        Setup setup = new Setup(
                Long.getLong("broker.seed", 1), 9, new Setup.Choices(false, false, first, "long", false), folder);
        StringBuilder csv = new StringBuilder(ObservationCsv.HEADER + "\n");
        for (int day = -30; day < setup.days(); day++) {
            for (int cloud = 0; cloud < 7; cloud++) {
                csv.append("%s,list,c%d,,US,H100,1,on-demand,USD,gpu-hour,2.50,,direct,0\n"
                        .formatted(first.plusDays(day), cloud));
            }
        }
        setup.addInitOptions("--prices", setup.write("prices.csv", csv.toString()));
        venue = setup.create();
        world = new World(setup, venue, new Journal(_ -> {}), List.of());
        firm = world.openAccount("firm", Set.of());
        dora = world.openAccount("dora", Set.of());
        dealer = world.openAccount("dealer", Set.of());
        List.of(firm, dealer).forEach(each -> world.bank().deposit(each, BigDecimal.valueOf(5_000_000)));
        venue.operate(
                        "member",
                        "assign",
                        "--account",
                        dora.accountId(),
                        "--member",
                        firm.accountId(),
                        "--as",
                        "INDIVIDUAL")
                .orThrow();
        Files.writeString(
                Files.createDirectory(folder.resolve("keys")).resolve("dora.json"),
                "{\"client_id\": \"%s\", \"client_secret\": \"%s\"}".formatted(dora.clientId(), dora.secret()));
        broker = new BrokerProcess(world, firm, "H100", "venues.calx.client-keys = keys");
        for (String client : CLIENTS) {
            call("POST", "clients", "'client': '%s'", client);
            pay(client, 200_000);
        }
        await("Dora's account is funded", () -> dora.money("equity").intValue() == 200_000);
    }

    @AfterEach
    void close() {
        venue.close();
    }

    /** A second execution would leave lots with the house, or at the venue alone. */
    void assertBooksAgree() {
        await("the venue reports the books' equity", () -> {
            JsonNode route = call("GET", "routes", "").get(0);
            return route.get("breaks").isEmpty() && route.get("book_equity").equals(route.get("reported_equity"));
        });
        assertThat(lots("house")).isEmpty();
        assertThat(lots("dora")).isEqualTo(atVenue(dora));
        assertThat(BrokerClients.lots(List.of(account("ann"), account("bob"), account("cem"))))
                .isEqualTo(atVenue(firm));
    }

    static Map<String, Integer> atVenue(Customer customer) {
        Map<String, Integer> lots = new TreeMap<>();
        Board.positions(customer)
                .forEach(row ->
                        lots.put(row.get(Board.NAME).asString(), row.get("size").asInt()));
        return lots;
    }

    void moveToDay(int day) {
        venue.advanceTo(world.setup().start().plus(Duration.ofDays(day)));
        venue.parts().start("broker");
        awaitConnection();
        await(
                "the broker has ended the earlier days",
                () -> Files.exists(folder.resolve(
                        "firm/statements/" + world.setup().firstDate().plusDays(Math.min(day - 1, LAST_DAY_OF_YEAR)))));
    }

    /** Skipped time breaks a connection, as a fault does, and the broker pauses for up to 16 s before the next one. */
    void awaitConnection() {
        venue.runFor(Duration.ofSeconds(1));
        await("the broker has reconciled", () -> {
            JsonNode route = call("GET", "routes", "").get(0);
            return "ready".equals(route.get("status").asString())
                    && route.get("breaks").isEmpty();
        });
    }

    void quote(String name, int lots, String price) {
        dealer.api()
                .call(
                        "private/" + Board.side(lots),
                        Board.NAMED + ", 'amount': %d, 'price': %s",
                        name,
                        Math.abs(lots),
                        price);
    }

    void pay(String client, int amount) {
        call(
                "POST",
                "payments",
                "'client': '%s', 'reference': 'p%d', 'currency': 'USD', 'amount': %d",
                client,
                ++payments,
                amount);
    }

    Order fill(String client, String name, int lots, String terms) {
        Order order = submit(client, name, lots, terms);
        await(order + " ends", () -> is(order, "filled") || is(order, "cancelled"));
        assertThat(is(order, "filled")).as("%s at %s", view(order), venue.now()).isTrue();
        return order;
    }

    Order submit(String client, String name, int lots, String terms) {
        orders.add(new Order(client, orders.size(), name, lots, terms));
        send(orders.getLast());
        return orders.getLast();
    }

    void send(Order order) {
        call(
                "POST",
                "orders",
                "'client': '%s', 'client_order_id': '%d', 'instrument': '%s', 'side': '%s', 'lots': %d%s",
                order.client(),
                order.id(),
                order.instrument(),
                Board.side(order.lots()),
                Math.abs(order.lots()),
                order.terms());
    }

    boolean is(Order order, String status) {
        return status.equals(view(order).get("status").asString());
    }

    JsonNode view(Order order) {
        return call("GET", "orders/" + order.id(), "'client': '%s'", order.client())
                .get("order");
    }

    JsonNode account(String client) {
        return call("GET", "account", "'client': '%s'", client);
    }

    Map<String, Integer> lots(String client) {
        return BrokerClients.lots(List.of(account(client)));
    }

    JsonNode call(String verb, String path, String fields, Object... values) {
        JsonNode answer = broker.call(verb, path, fields, values);
        assertThat(answer.has("error")).as("%s %s: %s", verb, path, answer).isFalse();
        return answer;
    }

    void await(String what, BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second)
                    .as(() -> "%s at %s: %s%n%s"
                            .formatted(
                                    what,
                                    venue.now(),
                                    ((ObjectNode) call("GET", "routes", "").get(0)).without("listings"),
                                    venue.parts().log("broker")))
                    .isLessThan(MAX_WAIT_SECONDS);
            venue.runFor(Duration.ofSeconds(1));
        }
    }
}
