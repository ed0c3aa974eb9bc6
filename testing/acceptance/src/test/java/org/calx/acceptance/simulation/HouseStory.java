package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.report.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The unedited venue with the manual's house maker, which has a million for futures, and an index of 2.50. */
abstract class HouseStory {
    static final String EXECUTE = "private/execute_block_trade";
    static final String PREPARE = "private/risk.prepare_capped_hedge";
    static final int FUTURES = 0;
    static final int CAPPED = 1;
    static final int CONTRACT = 2;

    @TempDir
    Path temp;

    SimulatedVenue venue;
    private int accounts;

    /** Starts on 28 September. From each following day, seven simulated sources ask the next of these prices; without any, they fall silent before that day. */
    void open(double... later) throws IOException {
        open("v", List.of("--maker", 1_250_000), later);
    }

    /** The same with other options of {@code calx init}. */
    void open(String folder, List<Object> options, double... later) throws IOException {
        StringBuilder csv = new StringBuilder("date,model,provider,price,unit\n");
        for (int day = -35; day < (later.length == 0 ? 0 : 40); day++) {
            double price = day < 1 ? 2.5 : later[Math.min(day, later.length) - 1];
            for (int source = 0; source < 7; source++) {
                csv.append(String.format(
                        Locale.ROOT,
                        "%s,H100,cloud%d,%.3f,USD/GPU-hour\n",
                        LocalDate.of(2026, 9, 28).plusDays(day),
                        source,
                        price + (source - 3) / 100.0));
            }
        }
        Path prices = Files.writeString(temp.resolve("prices.csv"), csv);
        accounts = 0;
        venue = SimulatedVenue.create(
                Seeds.get(),
                temp.resolve(folder),
                Instant.parse("2026-09-28T12:00:00Z"),
                Stream.concat(Stream.of("--time-zone", "UTC", "--prices", prices), options.stream())
                        .toArray());
        venue.settle();
    }

    @AfterEach
    void close() {
        venue.close();
    }

    /** Opens a capped hedge in a new account with exactly the stated cash. */
    Client cap(String side, int lots, int months) {
        JsonNode shown = compare(customer(1), side, lots, months).get("ways").get(CAPPED);
        double rent = shown.get("price").asDouble() * 730 * lots * months;
        assertThat((shown.get("cash_at_worst").asDouble() - 1.90 * lots * months) / rent)
                .isBetween(0.19, 0.2001);
        Client hedger = customer(shown.get("cash_at_worst").decimalValue());
        hedger.call(EXECUTE, hedger.call(PREPARE, need(side, lots, months)).get("trade"));
        assertThat(heldMonths(hedger)).isEqualTo(months);
        venue.settle();
        return hedger;
    }

    void advanceTo(String day) {
        venue.advanceTo(Instant.parse("2026-" + day + "T12:00:00Z"));
        venue.settle();
    }

    Client customer(Number cash) {
        int id = ++accounts;
        venue.operate("account", "open", "--name", "customer" + id).orThrow();
        venue.operate("deposit", "--account", id, "--amount", cash).orThrow();
        return venue.newKey(id, "read,trade");
    }

    JsonNode buy(Client buyer, String month, int lots, double timesMark) {
        JsonNode answer = buyer.call(
                "private/buy",
                "'instrument_name': '%s', 'amount': %d, 'price': %s, 'time_in_force': 'immediate_or_cancel'"
                        .formatted(
                                month,
                                lots,
                                BigDecimal.valueOf(timesMark * mark(buyer, month))
                                        .setScale(2, RoundingMode.DOWN)));
        venue.settle();
        return answer.get("order");
    }

    static String need(String side, int lots, int months) {
        return "'product': 'H100', 'direction': '%s', 'amount': %d, 'months': %d".formatted(side, lots, months);
    }

    static JsonNode compare(Client client, String side, int lots, int months) {
        return client.call("private/risk.compare_hedges", need(side, lots, months));
    }

    /** The months after the running one. */
    List<String> months(Client client, int count) {
        return client.call("public/get_instruments", "'currency': 'H100', 'kind': 'future'")
                .valueStream()
                .filter(each ->
                        each.get("expiration_timestamp").asLong() > venue.now().toEpochMilli())
                .sorted(Comparator.comparingLong(
                        each -> each.get("expiration_timestamp").asLong()))
                .map(each -> each.get("instrument_name").asString())
                .filter(name -> name.matches("H100-\\d+[A-Z]{3}\\d\\d"))
                .skip(1)
                .limit(count)
                .toList();
    }

    static double mark(Client client, String month) {
        return client.call("public/ticker", "'instrument_name': '" + month + "'")
                .get("mark_price")
                .asDouble();
    }

    static double money(Client client, String field) {
        return client.call("private/get_account_summary", "'currency': 'USD'")
                .get(field)
                .asDouble();
    }

    static long heldMonths(Client client) {
        return client.call("private/get_positions", "")
                .valueStream()
                .filter(each -> each.get("size").asInt() != 0)
                .count();
    }
}
