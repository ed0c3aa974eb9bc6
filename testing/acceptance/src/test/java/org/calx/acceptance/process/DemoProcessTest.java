package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DemoProcessTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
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

    @Test
    void endsByItselfWithAReportWhoseDigestIsThatOfTheFolder() {
        Path json = folder.resolve("report.json");
        String data = folder.resolve("data").toString();
        try (Running demo = demo(data, "3s", "--for", "20s", "--json", json.toString())) {
            assertThat(demo.exitCode()).as("%s", demo.errors()).isZero();
            assertThat(demo.output().getFirst()).matches("listening http://127\\.0\\.0\\.1:\\d+");
            assertThat(demo.output().get(1)).matches("key \\S+ \\S+ \\S+");
            // The file has July alone, and the demo says so when August begins.
            assertThat(demo.errors()).allMatch(line -> line.contains("the reference prices start over"));
        }
        JsonNode report = JSON.readTree(json.toFile());
        assertThat(report.get("url").asString()).startsWith("http://127.0.0.1:");
        for (String count : new String[] {"orders", "trades", "indexFixings", "settlements", "expiries"}) {
            assertThat(report.get(count).asLong()).as(count).isPositive();
        }
        assertThat(report.get("rejects").isObject()).isTrue();
        assertThat(report.get("invariantsChecked").asLong())
                .isGreaterThanOrEqualTo(report.get("orders").asLong());
        try (Running digest = Launcher.start("digest", "--dir", data)) {
            assertThat(digest.exitCode()).isZero();
            assertThat(digest.output())
                    .containsExactly(report.get("stateDigest").asString());
        }
    }

    @Test
    void goesOnAfterAKillWithWhatItHadAcknowledged() {
        killAndRestart(this::demo);
    }

    @Test
    @Tag("long")
    void theFullMarketWithItsOptionsGoesOnAfterAKill() {
        killAndRestart(data -> Launcher.start("demo", "--http", "0", "--day", "1h", "--dir", data));
    }

    private void killAndRestart(Function<String, Running> start) {
        String data = folder.resolve("data").toString();
        String orderId;
        try (Running demo = start.apply(data)) {
            String url = demo.awaitLine("listening ");
            try (Api api = new Api(url, demo.awaitLine("key "))) {
                orderId = restFarFromTheMarket(api);
            }
            demo.kill();
        }
        try (Running again = start.apply(data)) {
            String url = again.awaitLine("listening ");
            try (Api api = new Api(url, again.awaitLine("key "))) {
                assertThat(api.result("private/get_open_orders").findValuesAsString("order_id"))
                        .contains(orderId);
            }
            again.terminate();
            assertThat(again.exitCode()).isZero();
            assertThat(again.output().getLast()).startsWith("Ended: ");
        }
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
                // Asking takes a second or more, as long as a day of the market.
                assertThat(done("operate", "status", "--dir", data)).isEqualTo(status);
                assertThat(computeDate(api)).isEqualTo(date);
                assertThat(done("operate", "resume", "--dir", data)).containsExactly("markets resumed: 2");
                await("the next business date", () -> !computeDate(api).equals(date));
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
        try (Running command = Launcher.start(arguments)) {
            assertThat(command.exitCode()).as("%s", command.errors()).isZero();
            return command.output();
        }
    }

    /** One demo serves all that needs no restart, since starting it takes most of the time. */
    @Test
    void servesItsHealthHoldsItsFolderAndObeysTheEmergencyKey() throws Exception {
        String data = folder.resolve("data").toString();
        try (Running demo = demo(data)) {
            String url = demo.awaitLine("listening ");
            HttpURLConnection ready =
                    (HttpURLConnection) URI.create(url + "/readyz").toURL().openConnection();
            assertThat(ready.getResponseCode()).isEqualTo(200);
            String key = demo.awaitLine("key ");
            steerTheMaker(url, key);
            try (Api api = new Api(url, key)) {
                haltAndCancelWithTheEmergencyKey(data, api);
            }
            try (Running second = demo(data);
                    Running digest = Launcher.start("digest", "--dir", data)) {
                assertThat(second.exitCode()).isEqualTo(4);
                assertThat(second.errors()).singleElement().asString().contains("already running");
                assertThat(digest.exitCode()).isEqualTo(4);
                assertThat(digest.errors()).singleElement().asString().contains("already running");
            }
            demo.terminate();
            assertThat(demo.exitCode()).isZero();
        }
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
        String prices = folder.resolve("prices.csv").toString();
        Stream<String> usual = Stream.of("demo", "--http", "0", "--day", day, "--dir", data, "--prices", prices);
        return Launcher.start(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    private static void await(String what, BooleanSupplier isThere) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!isThere.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as(what).isNegative();
            Thread.yield();
        }
    }

    private static boolean isOpen(Api api) {
        return api.result("public/calx.get_venue")
                .at("/phases/COMPUTE")
                .asString("")
                .equals("open");
    }

    private static String restFarFromTheMarket(Api api) {
        String symbol = api.result("public/get_instruments?currency=USD&kind=future")
                .get(0)
                .get("instrument_name")
                .asString();
        // The door opens a moment before the market does, which then stays open for an hour.
        await("the market is open", () -> isOpen(api));
        JsonNode placed =
                api.result("private/buy?instrument_name=" + symbol + "&amount=1&type=limit&post_only=true&price=0.01");
        assertThat(placed.get("order").get("order_state").asString()).isEqualTo("open");
        return placed.get("order").get("order_id").asString();
    }
}
