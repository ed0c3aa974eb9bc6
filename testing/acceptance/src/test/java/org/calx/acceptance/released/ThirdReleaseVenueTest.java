package org.calx.acceptance.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.calx.app.ExitCode;
import org.calx.service.method.ApiError;
import org.calx.service.supervisor.FreePorts;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The venue that the third release left when it was killed, and its backup, open with every service's data and work on. */
class ThirdReleaseVenueTest {
    private static final Instant AFTER_THE_KILL = Instant.parse("2026-12-27T09:45:00Z");
    private static final String RELEASED_FOLDER = "/tmp/calx-release/venue";
    private static final Pattern RELEASED_PORT = Pattern.compile("\\b230(\\d\\d)\\b");
    private static final int PORTS = 81;
    private static final int FIX_PORT = 78;
    private static final String IBAN = "DE89370400440532013000";

    /** Prices decay, a running lease is metered, and deadlines pass. */
    private static final Set<String> MOVING = Set.of(
            "mark_price",
            "floating_profit_loss",
            "total_profit_loss",
            "profit_loss_since_entry",
            "delta",
            "initial_margin",
            "maintenance_margin",
            "overdue");

    @TempDir
    Path temporary;

    private Path folder;
    private int firstPort;

    @BeforeEach
    void choosePlace() throws IOException {
        Launcher.assumePackaged();
        folder = temporary.toRealPath().resolve("venue");
        firstPort = FreePorts.find(PORTS);
    }

    @Test
    void theKilledVenueWorksOnAndKeepsNoPersonalDataInPlainText() throws IOException {
        relocate(ThirdRelease.unpack("venue.zip", folder));
        Path provider = relocate(ThirdRelease.unpack("provider.zip", temporary.resolve("provider")));
        assertThat(PlainText.filesIn(folder)).contains("services/supervision.db", "services/treasury.db");
        try (Running up = up()) {
            String url = up.awaitLine("listening ");
            assertAnswersOfThen(url);
            assertThat(fixLogon()).contains("|35=A|", "|34=8|");
            Calx.output("provider", "price", "--dir", provider, "--model", "CPU", "--price", "0.07");
            workOn(url);
            assertThat(PlainText.filesIn(folder)).allMatch(ThirdReleaseVenueTest::isBankFileOrList);
            up.terminate();
            assertThat(up.exitCode()).as("%s", up.errors()).isZero();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
        Path backup = temporary.resolve("today.zip");
        Calx.output("backup", folder, "--out", backup);
        assertThat(PlainText.entriesOf(backup)).isNotEmpty().allMatch(ThirdReleaseVenueTest::isBankFileOrList);
        assertCommandsReadTheStore();
    }

    @Test
    void theBackupRestoresWhole() throws IOException {
        Path backup = temporary.resolve("backup.zip");
        try (InputStream bytes = ThirdRelease.open("backup.zip")) {
            Files.copy(bytes, backup);
        }
        String eventAndDigest = ThirdRelease.text("backup.txt").replaceAll("(?s).*(event \\d+, digest \\w+).*", "$1");
        assertThat(Calx.output("restore", backup, folder)).contains(eventAndDigest);
        relocate(folder);
        Calx.output("go-live", folder);
        try (Running up = up()) {
            assertAnswersOfThen(up.awaitLine("listening "));
            up.terminate();
            assertThat(up.exitCode()).as("%s", up.errors()).isZero();
        }
        assertThat(PlainText.filesIn(folder)).allMatch(ThirdReleaseVenueTest::isBankFileOrList);
    }

    @Test
    @Tag("long")
    void anUpgradeKeepsEveryServicesDataAndEndsAtTheNewestProtocolVersion() throws IOException {
        relocate(ThirdRelease.unpack("venue.zip", folder));

        try (Running upgrade = start("upgrade")) {
            assertThat(upgrade.exitCode()).as("%s", upgrade.errors()).isZero();
            assertThat(String.join("\n", upgrade.output()))
                    .containsSubsequence(
                            "checked a copy", "migrated the stores", "protocol version 12", "COLLECT_DEBTS");
        }

        try (Running up = up()) {
            String url = up.awaitLine("listening ");
            assertAnswersOfThen(url);
            workOn(url);
            up.terminate();
            assertThat(up.exitCode()).as("%s", up.errors()).isZero();
        }
    }

    /** The property names a built checkout of the release. */
    @Test
    @Tag("long")
    @EnabledIfSystemProperty(named = "calx.previous", matches = ".+")
    void theRunningReleaseComesBackAfterAFailedUpgradeAndIsThenUpgraded() throws IOException {
        relocate(ThirdRelease.unpack("venue.zip", folder));
        // The running lease has no agent, and would otherwise end during the test.
        configure("services.grid.silence-timeout = 1h");
        // The release's own supervision cannot start again once a payoff is listed.
        configure("services.supervision.enabled = false");
        Map<String, String> environment = clockOfThen();
        Path previous = Path.of(System.getProperty("calx.previous"));
        try (AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions();
                Running up = Launcher.startIn(previous, environment, "up", folder.toString())) {
            String url = up.awaitLine("listening ");
            JsonNode calls = answersOfTheRelease(url);
            JsonNode accounts = accounts();
            try (Running upgrade = Launcher.start(environment, "upgrade", folder.toString())) {
                upgrade.awaitLine("checked a copy");
                upgrade.awaitLine("migrated the stores");
                VenueProcesses.failOnceOthersWork(folder, "service-analytics");
                assertThat(upgrade.exitCode()).isEqualTo(ExitCode.FAILED);
                assertThat(String.join("\n", upgrade.errors())).contains("back on its previous build, and runs");
            }
            withoutSupervision(calls).forEach(call -> softly.check(() -> assertAnswer(url, call)));
            softly.check(() -> assertMoney(url, accounts));

            configure("services.supervision.enabled = true");
            try (Running upgrade = Launcher.start(environment, "upgrade", folder.toString())) {
                upgrade.awaitLine("checked a copy");
                assertThat(upgrade.exitCode()).as("%s", upgrade.errors()).isZero();
                assertThat(String.join("\n", upgrade.output()))
                        .containsSubsequence("replaced node-0", "migrated the stores", "protocol version 12");
            }
            calls.forEach(call -> softly.check(() -> assertAnswer(url, call)));
            softly.check(() -> assertMoney(url, accounts));
            softly.assertThat(fixLogon()).contains("|35=A|", "|34=8|");
            Calx.output("treasury", "route", "first", "up", "--dir", folder);
            workOn(url);
        } finally {
            VenueProcesses.stopAll(folder);
        }
    }

    /** A bank must read its payment orders, and the sanctions list is the operator's own file. */
    private static boolean isBankFileOrList(String name) {
        return name.matches("(files/)?(bank|lists)/.*");
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("venue.conf"), line + "\n", StandardOpenOption.APPEND);
    }

    /** The release's grid runs on real time, so it pays the lease's last seconds as it starts, and the stored answers are outdated. */
    private static JsonNode answersOfTheRelease(String url) {
        JsonNode calls = ThirdRelease.json("answers.json");
        withoutSupervision(calls)
                .filter(call -> call.get("method").asString().endsWith("get_holds"))
                .forEach(holds -> Poll.slowlyUntil(
                        "the lease is paid",
                        () -> answer(url, holds)
                                        .at("/1/held")
                                        .decimalValue()
                                        .compareTo(holds.at("/result/1/held").decimalValue())
                                < 0));
        withoutSupervision(calls).forEach(call -> ((ObjectNode) call).set("result", answer(url, call)));
        return calls;
    }

    private static Stream<JsonNode> withoutSupervision(JsonNode calls) {
        return calls.valueStream().filter(call -> !call.get("method").asString().contains("/supervision."));
    }

    private void assertAnswersOfThen(String url) {
        ThirdRelease.json("answers.json").forEach(call -> assertAnswer(url, call));
        assertMoney(url, ThirdRelease.json("accounts.json"));
    }

    private static void assertAnswer(String url, JsonNode call) {
        ThirdRelease.assertHolds(call.get("method").asString(), answer(url, call), call.get("result"), MOVING);
    }

    private static JsonNode answer(String url, JsonNode call) {
        try (TestClient client = client(url, call.get("caller").asString())) {
            return query(
                    client, call.get("method").asString(), call.get("params").toString());
        }
    }

    private void assertMoney(String url, JsonNode accounts) {
        ThirdRelease.assertHolds("accounts", accounts(), accounts, Set.of());
        try (TestClient staff = client(url, "staff")) {
            JsonNode journal = query(staff, "private/treasury.get_journal", "{}");
            ThirdRelease.assertHolds("journal", journal.get(0), ThirdRelease.json("treasury-journal.jsonl"), Set.of());
            assertThat(staff.result("private/treasury.get_liquidity", "{}").toString())
                    .contains("CALXP000000001A001");
        }
    }

    /** The venue takes orders before its services have caught up. */
    private static JsonNode query(TestClient client, String method, String params) {
        Poll.slowlyUntil(
                method + " is served",
                () -> client.call(method, params).at("/error/code").asInt(0) != ApiError.SERVICE_UNAVAILABLE.code());
        return client.result(method, params);
    }

    private JsonNode accounts() {
        return JsonMapper.shared().readTree(Calx.output("operate", "account", "list", "--json", "--dir", folder));
    }

    /** Fills the stored orders, and has each store with personal data take more of it. */
    private void workOn(String url) throws IOException {
        try (TestClient buyer = client(url, "buyer");
                TestClient seller = client(url, "seller");
                TestClient staff = client(url, "staff")) {
            String order = "{\"instrument_name\":\"H100-30SEP26\",\"amount\":%d,\"price\":%s}";
            assertThat(buyer.result("private/buy", order.formatted(5, "2.50"))
                            .at("/order/order_state")
                            .asString())
                    .isEqualTo("filled");
            assertThat(seller.result("private/sell", order.formatted(3, "2.40"))
                            .at("/order/order_state")
                            .asString())
                    .isEqualTo("filled");
            String bill =
                    Base64.getEncoder().encodeToString("Notreal Placeholder, 1 Nowhere Lane".getBytes(ISO_8859_1));
            seller.result("private/supervision.add_document", "{\"kind\":\"address\",\"content\":\"" + bill + "\"}");
            assertThat(staff.result("private/supervision.get_document", "{\"account_id\":2,\"kind\":\"address\"}")
                            .asString())
                    .isEqualTo(bill);
            staff.result("private/supervision.add_note", "{\"case_id\":1,\"text\":\"XX0FAKE0003 has not come.\"}");
            buyer.result("private/withdraw", "{\"currency\":\"USD\",\"amount\":77,\"address\":\"" + IBAN + "\"}");
        }
        Path bank = folder.resolve("bank/first");
        // The bank has been silent since the release's instruction, and its next file shows that it is back.
        Files.writeString(
                bank.resolve("in/next.csv"), "date,amount,balance,reference\n2026-08-06,1.00,200001.00,NEXT\n");
        Calx.output("treasury", "release", 2, "--dir", folder);
        Path instruction = bank.resolve("out/CALXP000000002A001.xml");
        Poll.slowlyUntil("the bank is instructed", () -> Files.exists(instruction));
        assertThat(instruction).content().contains("Fictitia Exampleton", IBAN);
    }

    /** A store that is copied away from its key needs {@code --key-file} once the service's own is gone. */
    private void assertCommandsReadTheStore() throws IOException {
        Path store = folder.resolve("services/supervision.db");
        Calx.output("audit", "check", "--store", store);
        Path key = Files.move(folder.resolve("keys/service-supervision.key"), temporary.resolve("kept.key"));
        assertThat(Calx.run("audit", "check", "--store", store).err()).contains("is encrypted", "--key-file");
        assertThat(Calx.output("audit", "receipt", "--trade", 1, "--store", store, "--key-file", key))
                .isNotBlank();
    }

    private static TestClient client(String url, String caller) {
        TestClient client = new TestClient(url);
        JsonNode key = ThirdRelease.json("keys.json").path(caller);
        return caller.isEmpty()
                ? client
                : client.signIn(key.get(0).asString(), key.get(1).asString());
    }

    /** Logs the stored session on with its next sequence number. @return the answer's header */
    private String fixLogon() throws IOException {
        JsonNode key = ThirdRelease.json("keys.json").get("buyer");
        String now = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss")
                .withZone(ZoneOffset.UTC)
                .format(Instant.now());
        String body = "35=A|49=FICTITIA|56=CALX|34=7|52=%s|98=0|108=30|553=%s|554=%s|9001=N|"
                .formatted(now, key.get(0).asString(), key.get(1).asString());
        String message = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\1');
        try (Socket socket = new Socket("127.0.0.1", firstPort + FIX_PORT)) {
            socket.setSoTimeout((int) Duration.ofMinutes(2).toMillis());
            socket.getOutputStream()
                    .write((message + "10=%03d\1".formatted(message.chars().sum() % 256)).getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readNBytes(60), ISO_8859_1).replace('\1', '|');
        }
    }

    private Running up() throws IOException {
        return start("up");
    }

    /** A process of its own, since its clock is set back to the day of the release. */
    private Running start(String command) throws IOException {
        configure("runtime.processes = one");
        return Launcher.start(clockOfThen(), command, folder.toString());
    }

    private Map<String, String> clockOfThen() throws IOException {
        long offsetMs = Duration.between(Instant.now(), AFTER_THE_KILL).toMillis();
        Path offset = Files.writeString(temporary.resolve("clock-offset"), Long.toString(offsetMs));
        return Map.of("CALX_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dcalx.clock.offset=" + offset);
    }

    /** Gives the configuration this test's folder and free ports. @return the tree */
    private Path relocate(Path tree) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(tree, 2)) {
            files = all.filter(file -> file.toString().matches(".*(\\.conf|processes\\.json|membership\\.json)"))
                    .toList();
        }
        for (Path file : files) {
            String moved = RELEASED_PORT
                    .matcher(Files.readString(file))
                    .replaceAll(port -> Integer.toString(firstPort + Integer.parseInt(port.group(1))));
            Files.writeString(file, moved.replace(RELEASED_FOLDER, folder.toString()));
        }
        return tree;
    }
}
