package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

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
import org.calx.acceptance.simulator.venue.Client;
import org.calx.acceptance.simulator.venue.SimulatedVenue;
import org.calx.report.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The unedited venue with a house maker of a million, and an index of 2.50. */
class HouseHedgesTest {
    private static final String EXECUTE = "private/execute_block_trade";
    private static final String PREPARE = "private/risk.prepare_capped_hedge";
    private static final int FUTURES = 0;
    private static final int CAPPED = 1;
    private static final int CONTRACT = 2;

    @TempDir
    Path temp;

    private SimulatedVenue venue;
    private int accounts;

    /** Starts on 28 September. From each following day, seven simulated sources ask the next of these prices. */
    private void open(double... later) throws IOException {
        StringBuilder csv = new StringBuilder("date,model,provider,price,unit\n");
        for (int day = -35; day < 10; day++) {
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
        venue = SimulatedVenue.create(
                Seeds.get(),
                temp.resolve("v"),
                Instant.parse("2026-09-28T12:00:00Z"),
                "--time-zone",
                "UTC",
                "--maker",
                1_000_000,
                "--prices",
                Files.writeString(temp.resolve("prices.csv"), csv));
        venue.settle();
    }

    @AfterEach
    void close() {
        venue.close();
    }

    @Test
    void aReaderOfListPricesGainsLittleAndHedgersStillGetTheirMonths() throws IOException {
        open(2.61, 2.725);
        Client reader = customer(2_000_000);
        for (String day : List.of("09-29", "09-30")) {
            advanceTo(day);
            months(reader, 12).forEach(month -> buy(reader, month, 200, 1.044));
        }
        advanceTo("10-01");
        assertThat(money(reader, "equity") - 2_000_000).isLessThan(61_383 / 5.0);

        Client lab = customer(1_000_000);
        for (String month : months(lab, 6)) {
            JsonNode order = buy(lab, month, 64, 1.05);
            assertThat(order.get("filled_amount").asInt()).as(month).isEqualTo(64);
            assertThat(order.get("average_price").asDouble()).as(month).isLessThan(1.03 * mark(lab, month));
        }
    }

    @Test
    void aYearOfFuturesFillsAtTheComparedPriceAndCash() throws IOException {
        open(2.5);
        Client visitor = customer(1);
        JsonNode all = compare(visitor, "buy", 64, 12);
        JsonNode shown = all.get("ways").get(FUTURES);
        Client lab = customer(shown.get("cash_now").decimalValue());
        double sum = 0;
        for (String month : months(lab, 12)) {
            JsonNode order = buy(lab, month, 64, 1.07);
            assertThat(order.get("filled_amount").asInt()).as(month).isEqualTo(64);
            sum += order.get("average_price").asDouble();
        }
        assertThat(sum / 12).isCloseTo(shown.get("price").asDouble(), within(0.002));
        // An unrated lab pays October's 744 hours, and 30 % of the other 8,016.
        assertThat(all.get("ways").get(CONTRACT).get("cash_now").asDouble())
                .isCloseTo(64 * (744 + 0.3 * 8_016) * all.get("curve_price").asDouble(), within(20.0));
        cap("buy", 64, 12);
    }

    @Test
    void aCappedYearLocksAFifthIsNeverCalledAndCanBeClosed() throws IOException {
        open(3.2, 4);
        List<Client> hedgers = List.of(cap("buy", 64, 12), cap("sell", 64, 12));
        advanceTo("10-02");
        assertThat(hedgers.getFirst().call("private/analytics.get_book", "").toString())
                .doesNotContain("Left out");
        for (Client hedger : hedgers) {
            assertThat(money(hedger, "available_funds")).isNotNegative();
            hedger.call(
                    EXECUTE, hedger.call("private/risk.get_capped_exits", "").at("/exits/0/trade"));
            assertThat(heldMonths(hedger)).isZero();
        }
        // At 60 % above its price, the lab's hedge is worth most of its band of about 0.92 on 560,640 hours.
        assertThat(money(hedgers.getFirst(), "equity")).isBetween(450_000.0, 540_000.0);
        assertThat(money(hedgers.getLast(), "equity")).isBetween(0.0, 50_000.0);
    }

    @Test
    void whatTheHouseOrTheCashDoesNotAllowTradesNoMonth() throws IOException {
        open(2.5);
        Client lab = customer(50_000);
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 64, 12))).hasMessageContaining("pay in");
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 500, 12))).hasMessageContaining("fewer GPUs");
        assertThatThrownBy(() -> lab.call(PREPARE, need("buy", 1, 24))).hasMessageContaining("13 months");
        JsonNode trade = lab.call(PREPARE, need("buy", 8, 12)).get("trade");
        ObjectNode leg = (ObjectNode) trade.at("/trades/0");
        leg.put("amount", 16);
        assertThatThrownBy(() -> lab.call(EXECUTE, trade)).hasMessageContaining("INSUFFICIENT_MARGIN");
        leg.put("amount", 8).put("price", leg.get("price").decimalValue().subtract(BigDecimal.ONE));
        assertThatThrownBy(() -> lab.call(EXECUTE, trade)).hasMessageContaining("nothing was traded");
        assertThat(heldMonths(lab)).isZero();
        assertThat(lab.call("private/get_pending_block_trades", "")).isEmpty();
    }

    /** Opens a capped hedge in a new account with exactly the stated cash. */
    private Client cap(String side, int lots, int months) {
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

    private void advanceTo(String day) {
        venue.advanceTo(Instant.parse("2026-" + day + "T12:00:00Z"));
        venue.settle();
    }

    private Client customer(Number cash) {
        int id = ++accounts;
        venue.operate("account", "open", "--name", "customer" + id).orThrow();
        venue.operate("deposit", "--account", id, "--amount", cash).orThrow();
        return venue.newKey(id, "read,trade");
    }

    private JsonNode buy(Client buyer, String month, int lots, double timesMark) {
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

    private static String need(String side, int lots, int months) {
        return "'product': 'H100', 'direction': '%s', 'amount': %d, 'months': %d".formatted(side, lots, months);
    }

    private static JsonNode compare(Client client, String side, int lots, int months) {
        return client.call("private/risk.compare_hedges", need(side, lots, months));
    }

    /** The months after the running one. */
    private List<String> months(Client client, int count) {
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

    private static double mark(Client client, String month) {
        return client.call("public/ticker", "'instrument_name': '" + month + "'")
                .get("mark_price")
                .asDouble();
    }

    private static double money(Client client, String field) {
        return client.call("private/get_account_summary", "'currency': 'USD'")
                .get(field)
                .asDouble();
    }

    private static long heldMonths(Client client) {
        return client.call("private/get_positions", "")
                .valueStream()
                .filter(each -> each.get("size").asInt() != 0)
                .count();
    }
}
