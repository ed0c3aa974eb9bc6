package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.SimulatedVenue.Result;
import org.calx.acceptance.simulator.venue.market.RulebookSlope;
import org.calx.grid.client.Rpc;
import org.calx.service.method.ApiJson;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.ServiceClient;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import tools.jackson.databind.JsonNode;

/**
 * A venue of {@code calx init} that lives on collected prices. Its customers trade through the API. After the onboarding, its operator only
 * moves the rehearsal's clock and approves what the venue proposes.
 */
final class Rehearsal {
    /** The Monday of a week in which a month expires. */
    private static final LocalDate FIRST = LocalDate.of(2026, 9, 28);

    static final Instant START = Instant.parse(FIRST + "T09:00:00Z");

    private static final String EXPIRING = "H100-30SEP26";
    private static final LocalDate LAST_TRADING_DATE = LocalDate.of(2026, 9, 30);
    private static final String HELD = "H100-26FEB27";
    private static final int HISTORY_DAYS = 60;

    /** Where the venue runs. */
    interface Stage {
        /** Runs a {@code calx} command. */
        Result calx(Object... arguments);

        /** A client of the public API. */
        Rpc client(String clientId, String secret);

        /** Does work that asks a part of the venue. */
        <T> T ask(Supplier<T> work);
    }

    final Path folder;
    final SimulatedSources sources;

    private final List<LocalDate> dates;
    private final int shockDay;
    private final Path history;
    private final List<Rpc> customers = new ArrayList<>();
    private final List<BigDecimal> margins = new ArrayList<>();
    private Stage stage;
    private int approvals;

    /** Writes the history of prices. Days count from 0. */
    Rehearsal(Path temp, int days, int shockDay) throws IOException {
        this.shockDay = shockDay;
        folder = temp.resolve("venue");
        dates = Stream.iterate(FIRST, day -> day.plusDays(day.getDayOfWeek() == DayOfWeek.FRIDAY ? 3 : 1))
                .limit(days)
                .toList();
        sources = new SimulatedSources(FIRST.minusDays(HISTORY_DAYS), dates.get(shockDay));
        history = Files.writeString(temp.resolve("history.csv"), sources.history(FIRST));
    }

    /** The options of {@code calx init}, followed by these. */
    Object[] initOptions(Object... more) {
        return Stream.concat(
                        Stream.of("--start", START, "--time-zone", "UTC", "--prices", history, "--maker", 20_000_000),
                        Stream.of(more))
                .toArray();
    }

    /** The end of {@code venue.conf}. The clock jumps, so a day has too few samples of depth to judge by. */
    static String settings(int sourcesPort) {
        return SimulatedSources.collectors(sourcesPort)
                + "keep-snapshots = 2\nservices.risk.thin-liquidity.action = none\n";
    }

    /** Opens three accounts; the first two take opposite positions that they keep. */
    void onboard(Stage running) {
        stage = running;
        for (int account = 1; account <= 3; account++) {
            operate("account", "open", "--name", "customer-" + account);
            operate("deposit", "--account", account, "--amount", 3_000_000, "--currency", "USD");
            JsonNode key = ApiJson.MAPPER.readTree(
                    operate("key", "create", "--account", account, "--scopes", "read,trade", "--json"));
            customers.add(stage.client(
                    key.path("client_id").asString(), key.path("client_secret").asString()));
        }
        operate("clock", "--wait");
        cross(HELD, 200);
        cross(EXPIRING, 20);
    }

    private static JsonNode call(Rpc customer, String method, Map<String, ?> params) {
        return customer.call(method, ApiJson.MAPPER.<JsonNode>valueToTree(params));
    }

    private JsonNode ticker(String instrument) {
        return call(customers.getFirst(), "public/ticker", Map.of("instrument_name", instrument));
    }

    /** The buyer takes the seller's offer at the mark, inside the house maker's quotes. */
    private void cross(String instrument, int lots) {
        BigDecimal price = ticker(instrument).path("mark_price").decimalValue().setScale(2, RoundingMode.HALF_UP);
        Map<String, ?> order = Map.of("instrument_name", instrument, "price", price, "amount", lots);
        call(customers.get(1), "private/sell", order);
        call(customers.getFirst(), "private/buy", order);
    }

    /** Trades a date after its fixing, closes it, and answers what the venue asks. */
    void run(int day, boolean isSourceDead) {
        LocalDate date = dates.get(day);
        sources.setSouthDead(isSourceDead);
        operate("clock", "--set", date + "T20:30:00Z", "--hold", "--wait");
        assertThat(heldReferencePrice())
                .as("the mark follows the fixing")
                .isCloseTo(fixings().get(date) * heldShare(), within(3e-6));
        assertThat(status("index").contains("collector south has no prices"))
                .as("whether a dead source is reported on %s", date)
                .isEqualTo(isSourceDead);
        assertThat(trades(day % 2 == 0 ? "buy" : "sell"))
                .as("the third customer trades with the house maker")
                .isTrue();
        margins.add(call(customers.getFirst(), "private/get_account_summary", Map.of("currency", "USD"))
                .path("maintenance_margin")
                .decimalValue());

        operate("clock", "--set", date + "T21:05:00Z", "--hold", "--wait");
        assertThat(h100().path("date").asString()).as("the last risk run").isEqualTo(date.toString());
        assertThat(folder.resolve("statements/" + date + "/1.csv")).exists();
        if (date.equals(LAST_TRADING_DATE)) {
            assertThat(stage.calx("status", folder).out()).contains("held expiries: " + EXPIRING);
        }
        for (JsonNode proposal : report().path("proposals")) {
            System.out.println(
                    operate("risk", "approve", proposal.path("change_id").asLong()));
            approvals++;
        }
    }

    private double heldShare() {
        return RulebookSlope.share(new TreeMap<>(fixings()), YearMonth.of(2027, 2));
    }

    private double heldReferencePrice() {
        return ticker(HELD).at("/mark_evidence/reference_price").asDouble();
    }

    private boolean trades(String side) {
        Map<String, ?> order = Map.of("instrument_name", HELD, "type", "market", "amount", 2);
        return !call(customers.getLast(), "private/" + side, order)
                .path("trades")
                .isEmpty();
    }

    /** What must hold after the last day. */
    void check() {
        System.out.println(operate("risk", "show") + "\nmargins " + margins + ", approvals " + approvals);
        Map<LocalDate, Double> fixings = fixings();
        assertThat(dates).allSatisfy(date -> assertThat(fixings.get(date))
                .as("the fixing of %s", date)
                .isCloseTo(sources.price(date), within(0.02 * sources.price(date))));
        assertThat(call(customers.getFirst(), "private/get_positions", Map.of("currency", "H100"))
                        .valueStream()
                        .filter(position -> position.path("size").asInt() != 0))
                .extracting(position -> position.path("instrument_name").asString())
                .containsExactly(HELD);

        assertThat(approvals).as("the shock is within the stated stress").isZero();
        assertThat(h100().path("scan_range").asDouble())
                .isGreaterThan(h100().path("floor").asDouble());
        assertThat(margins.get(shockDay + 1))
                .as("margin on the day of the notice only follows the mark")
                .isLessThan(margins.get(shockDay).multiply(new BigDecimal("1.03")));
        assertThat(margins.get(shockDay + 2).doubleValue()
                        / margins.get(shockDay).doubleValue())
                .as("margin after it, from 18 % to 35 %")
                .isCloseTo(35.0 / 18, within(0.1));
        assertThat(h100().path("exceptions").asInt())
                .as("the dates before the shock")
                .isBetween(1, 2);

        assertThat(usdFund().path("collected").decimalValue())
                .as("customers fund no defaults")
                .isZero();
        assertThat(usdFund().path("uncovered").asDouble()).isGreaterThan(10_000);
        Result status = stage.calx("status", folder);
        assertThat(status.exitCode()).as(status.out()).isZero();
    }

    private Map<LocalDate, Double> fixings() {
        Map<LocalDate, Double> prices = new HashMap<>();
        call(customers.getFirst(), "public/calx.get_index_history", Map.of("index_name", "H100", "count", 200))
                .forEach(fixing -> prices.put(
                        LocalDate.parse(fixing.path("date").asString()),
                        fixing.path("price").asDouble()));
        return prices;
    }

    private JsonNode report() {
        return stage.ask(() -> ServiceClient.of(new VenueFolder(folder), "risk", 1)
                .orElseThrow()
                .call("get_report", Map.of()));
    }

    private JsonNode h100() {
        return find("products", "product", "H100");
    }

    private JsonNode usdFund() {
        return find("funds", "currency", "USD");
    }

    private JsonNode find(String list, String field, String value) {
        return report().path(list)
                .valueStream()
                .filter(each -> value.equals(each.path(field).asString()))
                .findFirst()
                .orElse(ApiJson.MAPPER.missingNode());
    }

    private String status(String process) {
        return stage.ask(() -> AdminClient.status(admin(process)))
                .map(Object::toString)
                .orElse("");
    }

    /** The address of a process's admin endpoint. */
    String admin(String process) {
        return VenueProcess.all(new VenueFolder(folder)).stream()
                .filter(each -> each.name().equals(process))
                .findFirst()
                .orElseThrow()
                .admin();
    }

    private String operate(Object... arguments) {
        return stage.calx(Stream.of(Stream.of("operate"), Stream.of(arguments), Stream.of("--dir", folder))
                        .flatMap(each -> each)
                        .toArray())
                .orThrow();
    }
}
