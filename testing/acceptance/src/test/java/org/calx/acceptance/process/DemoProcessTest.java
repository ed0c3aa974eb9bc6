package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DemoProcessTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String SLOW_START_NOTICE = "calx: waiting for ";
    private static final String SHORT_DAY = "2s";

    @TempDir
    Path folder;

    @BeforeAll
    static void assumePackaged() {
        Launcher.assumePackaged();
    }

    /** Of an H200 alone, which has no options: so small a market starts sooner, and keeps short days on a busy machine. */
    @BeforeEach
    void writePrices() throws IOException {
        StringBuilder rows = new StringBuilder("start,product,source,price,unit\n");
        for (int row = 0; row < 3 * 31; row++) {
            rows.append("2026-07-%02d,H200,source-%d,4,USD/GPUh\n".formatted(row / 3 + 1, row % 3));
        }
        Files.writeString(folder.resolve("prices.csv"), rows);
    }

    /** One demo serves for all of it, since starting takes most of the time. */
    @Test
    void goesOnAfterAKillIsOperatedAsAnyVenueAndReportsItsRun() throws IOException {
        String data = folder.resolve("data").toString();
        Path json = folder.resolve("report.json");
        String orderId = restAndKill(demo(data));
        Files.writeString(Path.of(data, "venue.conf"), "products.H200.fees.taker = 2.25\n", StandardOpenOption.APPEND);

        try (Running demo = demo(data, "1h", "--json", json.toString())) {
            String url = demo.awaitLine("listening ");
            String key = demo.awaitLine("key ");
            try (Api api = new Api(url, key)) {
                assertThat(openOrders(api)).contains(orderId);
                servesItsHealthAndHoldsItsFolder(url, data);
                steerTheMaker(url, key);
                obeysTheOperatorsCommands(data, api);
                haltAndCancelWithTheEmergencyKey(data, api);
                assertThat(done("operate", "resume", "--dir", data)).containsExactly("markets resumed: 2");
                passesAnExpiry(api);
                rentsOnTheVenuesClock(api);
            }
            demo.terminate();
            assertThat(demo.exitCode()).as("%s", demo.errors()).isZero();
            assertThat(demo.output().getFirst()).matches("listening http://127\\.0\\.0\\.1:\\d+");
            assertThat(demo.output().get(1)).matches("key \\S+ \\S+ \\S+");
            assertThat(demo.output().getLast()).startsWith("Ended: ");
            // The file has July alone, and the demo says so when August begins.
            assertThat(demo.errors())
                    .filteredOn(line -> !line.startsWith(SLOW_START_NOTICE))
                    .allMatch(line -> line.matches(".*(the reference prices start over|is halted|halt is lifted).*"));
        }
        reportsTheRunAndTheDigestOfTheFolder(JSON.readTree(json.toFile()), data);
        runsWithoutTheDemo(data);
    }

    private void servesItsHealthAndHoldsItsFolder(String url, String data) throws IOException {
        HttpURLConnection ready =
                (HttpURLConnection) URI.create(url + "/readyz").toURL().openConnection();
        assertThat(ready.getResponseCode()).isEqualTo(200);
        for (Calx.Result second :
                List.of(Calx.run((Object[]) arguments(data, "1h")), Calx.run("digest", "--dir", data))) {
            assertThat(second.exitCode()).isEqualTo(4);
            assertThat(second.err().lines()).singleElement().asString().contains("already running");
        }
    }

    private void obeysTheOperatorsCommands(String data, Api api) {
        assertThat(DemoStatus.afterStart(data))
                .containsPattern("days-0 +ready")
                .containsPattern("index +ready")
                .containsPattern("publisher-0 +ready")
                .containsPattern("service-grid +ready");
        // The line that was added to the file has been kept and applied.
        assertThat(Path.of(data, "venue.conf")).content().endsWith("taker = 2.25\n");
        assertThat(Calx.output("operate", "apply", "--dry-run", "--dir", data)).doesNotContain("~", "+");

        Calx.output("operate", "deposit", "--dir", data, "--account", 201, "--amount", 1_000, "--currency", "EUR");
        assertThat(api.result("private/get_account_summary?currency=EUR")
                        .get("balance")
                        .asLong())
                .isEqualTo(10_001_000);

        Path backup = folder.resolve("backup.zip");
        Calx.output("backup", data, "--out", backup);
        assertThat(backup).isNotEmptyFile();
    }

    /** The operator's commands have just displaced the program that sets the clock. The demo starts on 29 July. */
    private static void passesAnExpiry(Api api) {
        Poll.slowlyUntil("a trade", () -> !api.result("public/get_last_trades_by_currency?currency=H200")
                .get("trades")
                .isEmpty());
        api.result("private/calx.set_demo_clock?paused=true");
        Poll.slowlyUntil(
                "the pause",
                () -> api.result("public/calx.get_venue").get("venue_time_rate").asDouble() == 0);
        api.result("private/calx.set_demo_clock?day_ms=2000&skip_to_expiry=true");
        Poll.slowlyUntil("August", () -> computeDate(api).compareTo("2026-08") > 0);
        Poll.slowlyUntil("the end of the skip", () -> !api.result("public/calx.get_venue")
                .at("/demo_clock/skipping")
                .asBoolean());
        assertThat(api.result("public/ticker?instrument_name=H200-31AUG26")
                        .at("/mark_evidence/reference_price")
                        .asDouble())
                .as("the venue's curve, on the price file")
                .isEqualTo(4);
        assertThat(api.result("public/get_instruments?currency=USD&kind=future").findValuesAsString("instrument_name"))
                .contains("H200-31AUG26")
                .doesNotContain("H200-31JUL26");
    }

    private static void rentsOnTheVenuesClock(Api api) {
        api.result("private/calx.set_allowance?agent_id=72&currency=USD&amount=100");
        Poll.slowlyUntil(
                "an hour a day",
                () -> api.result("public/calx.get_venue")
                                .at("/demo_clock/day_ms")
                                .asLong()
                        == 3_600_000);
        long startS = api.result("public/grid.get_quote?model=H100&gpus=8&hours=1")
                .get("start_s")
                .asLong();
        assertThat(Instant.ofEpochSecond(startS).toString()).startsWith("2026-08");
    }

    private static void reportsTheRunAndTheDigestOfTheFolder(JsonNode report, String data) {
        assertThat(report.get("url").asString()).startsWith("http://127.0.0.1:");
        for (String count : new String[] {"orders", "trades", "indexFixings", "settlements", "expiries"}) {
            assertThat(report.get(count).asLong()).as(count).isPositive();
        }
        assertThat(report.get("rejects").isObject()).isTrue();
        assertThat(report.get("invariantsChecked").asLong())
                .isGreaterThanOrEqualTo(report.get("orders").asLong());
        assertThat(done("digest", "--dir", data))
                .containsExactly(report.get("stateDigest").asString());
    }

    private static void runsWithoutTheDemo(String data) throws IOException {
        Properties secrets = new Properties();
        secrets.load(new StringReader(Files.readString(Path.of(data, "keys.properties"))));
        try (InProcessVenue venue = InProcessVenue.open(Path.of(data));
                Api api = new Api(venue.url(), "trader-1 trader-1 " + secrets.getProperty("trader-1"))) {
            assertThat(Calx.output("status", data)).containsPattern("publisher-0 +ready");
            JsonNode state = api.result("public/calx.get_venue");
            assertThat(state.get("venue_time_rate").asDouble()).isEqualTo(1);
            assertThat(state.has("demo_clock")).isFalse();
            assertThat(api.result("private/get_account_summary?currency=EUR")
                            .get("balance")
                            .asLong())
                    .isEqualTo(10_001_000);
        }
    }

    @Test
    void leavesAVenueAloneThatIsNoDemo() {
        Path venue = folder.resolve("venue");
        Calx.output("init", venue, "--with", "records");

        Calx.Result demo = Calx.run((Object[]) arguments(venue.toString(), "1h"));

        assertThat(demo.exitCode()).isEqualTo(4);
        assertThat(demo.err()).contains("not a demo");
        assertThat(venue.resolve("keys.properties")).doesNotExist();
    }

    @Test
    @Tag("long")
    void theFullMarketWithItsOptionsGoesOnAfterAKill() {
        killAndRestart(() -> Launcher.start("demo", "--http", "0", "--day", "1h", "--dir", folder + "/data"));
    }

    @Test
    @Tag("long")
    void threeNodesGoOnAfterAKill() {
        killAndRestart(() -> demo(folder + "/data", "1h", "--nodes", "3"));
    }

    private static void killAndRestart(Supplier<Running> start) {
        String orderId = restAndKill(start.get());
        try (Running again = start.get()) {
            try (Api api = new Api(again.awaitLine("listening "), again.awaitLine("key "))) {
                assertThat(openOrders(api)).contains(orderId);
            }
            again.terminate();
            assertThat(again.exitCode()).isZero();
            assertThat(again.output().getLast()).startsWith("Ended: ");
        }
    }

    /** @return the id of an order that the demo has acknowledged */
    private static String restAndKill(Running demo) {
        try (demo;
                Api api = new Api(demo.awaitLine("listening "), demo.awaitLine("key "))) {
            String orderId = restFarFromTheMarket(api);
            demo.kill();
            return orderId;
        }
    }

    private static List<String> openOrders(Api api) {
        return api.result("private/get_open_orders").findValuesAsString("order_id");
    }

    private static void haltAndCancelWithTheEmergencyKey(String data, Api api) {
        restFarFromTheMarket(api);
        assertThat(emergency("halt", "--dir", data)).containsExactly("markets halted: 2");
        assertThat(emergency("halt", "--dir", data)).containsExactly("markets halted: 0");
        assertThat(emergency("cancel", "--all", "--dir", data))
                .singleElement()
                .asString()
                .startsWith("mass cancels done: ");
        assertThat(api.result("private/get_open_orders")).isEmpty();
    }

    @Test
    @Tag("long")
    void aHaltLastsForDaysAndThroughAKillUntilAnOperatorLiftsIt() {
        String data = folder.resolve("data").toString();
        List<String> status;
        try (Running demo = demo(data, SHORT_DAY)) {
            demo.awaitLine("listening ");
            assertThat(emergency("halt", "--dir", data)).containsExactly("markets halted: 2");
            status = done("operate", "status", "--dir", data);
            assertThat(status).hasSize(2).allMatch(line -> line.contains(" halted "));
            demo.kill();
        }
        try (Running again = demo(data, SHORT_DAY)) {
            String url = again.awaitLine("listening ");
            try (Api api = new Api(url, again.awaitLine("key "))) {
                String date = computeDate(api);
                assertThat(api.result("public/calx.get_venue")
                                .get("venue_time_rate")
                                .asDouble())
                        .isZero();
                assertThat(done("operate", "status", "--dir", data)).isEqualTo(status);
                assertThat(computeDate(api)).isEqualTo(date);
                assertThat(done("operate", "resume", "--dir", data)).containsExactly("markets resumed: 2");
                Poll.slowlyUntil(
                        "the next business date", () -> !computeDate(api).equals(date));
            }
        }
    }

    private static String computeDate(Api api) {
        return api.result("public/calx.get_venue").at("/business_dates/COMPUTE").asString();
    }

    private static List<String> emergency(String... arguments) {
        return done(Stream.concat(Stream.of("emergency"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static List<String> done(String... arguments) {
        return Calx.output((Object[]) arguments).lines().toList();
    }

    /** Anybody may watch it, and who may trade may steer it. */
    private static void steerTheMaker(String url, String key) throws IOException {
        String set = "private/calx.set_demo_maker?parameters=%%7B%%22lots%%22:%d%%7D";
        try (Api api = new Api(url, key)) {
            api.result(set.formatted(7));
            assertThatThrownBy(() -> api.result(set.formatted(-1))).hasMessageContaining("lots must be");
        }
        URL unsigned = URI.create(url + "/api/v2/" + set.formatted(8)).toURL();
        assertThat(((HttpURLConnection) unsigned.openConnection()).getResponseCode())
                .isEqualTo(400);
        try (InputStream desks =
                URI.create(url + "/api/v2/public/calx.get_demo_maker").toURL().openStream()) {
            assertThat(JSON.readTree(desks).at("/result/0/parameters/lots").asString())
                    .isEqualTo("7");
        }
    }

    private Running demo(String data) {
        return demo(data, "1h");
    }

    private Running demo(String data, String day, String... more) {
        return Launcher.start(arguments(data, day, more));
    }

    private String[] arguments(String data, String day, String... more) {
        String prices = folder.resolve("prices.csv").toString();
        Stream<String> usual = Stream.of("demo", "--http", "0", "--day", day, "--dir", data, "--prices", prices);
        return Stream.concat(usual, Stream.of(more)).toArray(String[]::new);
    }

    private static boolean isOpen(Api api) {
        return api.result("public/calx.get_venue")
                .at("/phases/COMPUTE")
                .asString("")
                .equals("open");
    }

    private static String restFarFromTheMarket(Api api) {
        // The gateway listens before anything is listed. The market then stays open for an hour.
        Poll.slowlyUntil("the market is open", () -> isOpen(api));
        String symbol = api.result("public/get_instruments?currency=USD&kind=future")
                .get(0)
                .get("instrument_name")
                .asString();
        JsonNode placed =
                api.result("private/buy?instrument_name=" + symbol + "&amount=1&type=limit&post_only=true&price=0.01");
        assertThat(placed.get("order").get("order_state").asString()).isEqualTo("open");
        return placed.get("order").get("order_id").asString();
    }
}
