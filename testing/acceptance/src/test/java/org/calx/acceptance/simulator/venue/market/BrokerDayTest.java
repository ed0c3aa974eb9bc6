package org.calx.acceptance.simulator.venue.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.calx.acceptance.simulator.venue.Faults;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Clients trade while parts fail, money moves, and contracts cascade and expire. */
@Tag("long")
class BrokerDayTest extends BrokerStory {
    private static final String DEC = "H100-31DEC26";
    private static final String JAN = "H100-29JAN27";
    private static final String SPREAD = "H100-31DEC26_29JAN27";
    private static final String QUARTER = "H100-Q1.27";
    private static final String YEAR = "H100-Y27";
    private static final String ICEBERG = ", 'limit_price': 2.52, 'strategy': 'iceberg'";

    private enum Fault {
        BROKER_KILLED,
        GATEWAY_KILLED,
        LAG,
        LOST_COMMANDS,
        REPEATED_COMMANDS,
        OUTAGE
    }

    @Test
    void ordersExecuteOnceAndClientsCanCloseThroughADayOfFaults() {
        quote(JAN, -200, "2.52");
        quote(JAN, 200, "2.48");
        fill("ann", JAN, -10, "");
        Order stop = submit("ann", JAN, 10, ", 'parameters': {'trigger_price': 2.52}");
        submit("bob", JAN, -20, ICEBERG);
        fill("cem", JAN, 1, "");
        await("the stop fills beside the iceberg", () -> is(stop, "filled"));

        quote(QUARTER, -100, "2.52");
        quote(QUARTER, 100, "2.48");
        quote(DEC, -100, "2.52");
        quote(DEC, 100, "2.48");
        RandomGenerator random = world.setup().random("day");
        for (Fault fault : Fault.values()) {
            venue.advanceTo(venue.now().plus(Duration.ofMinutes(70)));
            awaitConnection();
            int before = orders.size();
            trade(random);
            begin(fault, random);
            trade(random);
            venue.runFor(Duration.ofSeconds(random.nextInt(1, 15)));
            venue.faults().clear();
            venue.parts().startAll();
            venue.settle();
            orders.subList(before, orders.size()).forEach(this::send);
            closeAll(CLIENTS.get(fault.ordinal() % CLIENTS.size()));
        }
        CLIENTS.forEach(this::cancelAll);
        assertBooksAgree();
        assertFillsExplainPositions();
        CLIENTS.forEach(this::closeAll);
        moveToDay(1);
        assertBooksAgree();
        assertThat(venue.calx("broker", "replay", folder.resolve("firm")).orThrow())
                .contains("all identical");
    }

    @Test
    void clientsTradeAllThatIsListedAndKeepItThroughTheYearsEnd() {
        assertThat(call("GET", "instruments", "").findValuesAsString("name"))
                .containsExactlyInAnyOrderElementsOf(world.staff()
                        .read("public/get_instruments", "'currency': 'H100'")
                        .valueStream()
                        .map(row -> row.get(Board.NAME).asString())
                        .toList());
        quote(YEAR, -3, "2.50");
        quote(QUARTER, 1, "2.50");
        fill("ann", YEAR, 2, "");
        fill("ann", QUARTER, -1, "");
        fill("dora", YEAR, 1, "");
        JsonNode alone = firm.api()
                .read(
                        "private/calx.what_if",
                        "'add_positions': false, 'simulated_positions': {'%s': 2, '%s': -1}",
                        YEAR,
                        QUARTER);
        assertThat(account("ann").get("margin").asDecimal())
                .isEqualByComparingTo(alone.at("/currencies/0/stress_margin").asDecimal());

        quote(SPREAD, -2, "-0.01");
        assertThat(view(fill("bob", SPREAD, 2, ", 'limit_price': -0.01"))
                        .get("average_price")
                        .asDecimal())
                .isEqualByComparingTo("-0.01");
        Order atZero = submit("bob", SPREAD, 3, ", 'limit_price': 0");
        submit("cem", JAN, 3, ", 'limit_price': 2.50");
        quote(DEC, -3, "2.50");
        await("the legs' books fill the spread", () -> is(atZero, "filled"));
        assertBooksAgree();
        assertFillsExplainPositions();

        Order resting = submit("bob", SPREAD, 1, ", 'limit_price': -0.05");
        moveToDay(2);
        assertThat(lots("ann"))
                .isEqualTo(Map.of(
                        JAN,
                        1,
                        "H100-26FEB27",
                        1,
                        "H100-31MAR27",
                        1,
                        "H100-Q2.27",
                        2,
                        "H100-Q3.27",
                        2,
                        "H100-Q4.27",
                        2));
        assertBooksAgree();
        venue.parts().crash("broker");
        moveToDay(7);
        assertThat(is(resting, "cancelled")).isTrue();
        assertThat(lots("bob")).isEqualTo(Map.of(JAN, -5));
        assertThat(call("GET", "instruments", "").findValuesAsString("name")).doesNotContain(SPREAD, QUARTER, YEAR);
        assertBooksAgree();
    }

    @Test
    void theBrokerRecoversTheGainsThatItHasPaidOut() {
        quote(JAN, -100, "2.45");
        fill("dora", JAN, 100, "");
        quote(JAN, 100, "2.55");
        fill("dora", JAN, -100, "");
        moveToDay(1);
        pay("dora", -200_000 - 7_300);
        // The bank has the four deposits, less Dora's withdrawal. Advances at the venue never pass through it.
        JsonNode proof = call("POST", "bank-statements", "'currency': 'USD', 'date': '2026-12-29', 'closing': 592700");
        assertThat(proof.path("status").asString()).as("%s", proof).isEqualTo("proved");
        await("Dora's account is empty", () -> dora.money("equity").doubleValue() < 0.01);
        assertBooksAgree();
    }

    /** Leaves the last orders on their way. */
    private void trade(RandomGenerator random) {
        for (String client : CLIENTS) {
            pay(client, random.nextBoolean() ? 1_000 : -1_000);
            int lots = random.nextInt(1, 4) * (random.nextBoolean() ? 1 : -1);
            List<String> terms = List.of(
                    ICEBERG,
                    ", 'limit_price': 2.50",
                    ", 'strategy': 'peg'",
                    ", 'parameters': {'trigger_price': 2.50}",
                    ", 'strategy': 'twap', 'parameters': {'duration': '5s'}");
            submit(client, JAN, lots, terms.get(random.nextInt(terms.size())));
            submit(client, List.of(JAN, QUARTER, SPREAD).get(random.nextInt(3)), -lots, "");
        }
    }

    private void begin(Fault fault, RandomGenerator random) {
        String gateway = venue.parts().ofVenue().stream()
                .filter(name -> name.startsWith("gateway"))
                .findFirst()
                .orElseThrow();
        switch (fault) {
            case BROKER_KILLED -> {
                venue.parts().crash("broker");
                world.bank().deposit(firm, BigDecimal.valueOf(10_000));
                firm.api()
                        .call(
                                "private/withdraw",
                                "'currency': 'USD', 'amount': 300000, 'address': '%s'",
                                firm.bankAccount());
                venue.parts().start("broker");
                venue.runFor(Duration.ofSeconds(1));
            }
            case GATEWAY_KILLED -> venue.parts().crash(gateway);
            case LAG -> venue.faults().holdBack(gateway);
            case OUTAGE -> venue.parts().crashVenue();
            case LOST_COMMANDS, REPEATED_COMMANDS -> {
                Faults.Fate fate = fault == Fault.LOST_COMMANDS ? Faults.Fate.LOSE : Faults.Fate.REPEAT;
                venue.faults()
                        .onMessage(message -> Faults.COMMAND.equals(message.subject()) && random.nextBoolean()
                                ? fate
                                : Faults.Fate.DELIVER);
            }
        }
    }

    /** The other clients' orders stay. */
    private void closeAll(String client) {
        cancelAll(client);
        lots(client).forEach((name, lots) -> fill(client, name, -lots, ", 'parameters': {'reduce_only': 'true'}"));
        assertThat(lots(client)).isEmpty();
    }

    private void cancelAll(String client) {
        for (Order order : orders) {
            if (order.client().equals(client)) {
                broker.call("DELETE", "orders/" + order.id(), "'client': '%s'", client);
                await(order + " ends", () -> is(order, "filled") || is(order, "cancelled"));
            }
        }
    }

    private void assertFillsExplainPositions() {
        Map<String, Map<String, Integer>> expected = new HashMap<>();
        for (Order order : orders) {
            int filled = view(order).get("filled_lots").asInt();
            assertThat(filled).isBetween(0, Math.abs(order.lots()));
            Map<String, Integer> held = expected.computeIfAbsent(order.client(), _ -> new TreeMap<>());
            Map<String, Integer> legs =
                    SPREAD.equals(order.instrument()) ? Map.of(DEC, 1, JAN, -1) : Map.of(order.instrument(), 1);
            legs.forEach((name, sign) -> held.merge(name, sign * filled * Integer.signum(order.lots()), Integer::sum));
            held.values().removeIf(lots -> lots == 0);
        }
        expected.forEach((client, held) -> assertThat(lots(client)).as(client).isEqualTo(held));
    }
}
