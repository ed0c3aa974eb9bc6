package org.calx.acceptance.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.report.Ports;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands of {@code run-a-broker.md} in a shell, on other ports. Ann trades in Chromium and Bob through QuickFIX C++. Needs the
 * built page, {@code g++} and Debian's {@code libquickfix-dev}. {@link BrokerStoryTest} is the short form.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class BrokerTutorialTest {
    private static final Path ROOT = Launcher.root();
    private static final String JANUARY = "H100-31JAN27";
    private static final String FIELDS = " 40=2 60=20270129-10:00:00";
    private static final String DONE = "done with status ";
    private static final List<String> DAYS = List.of("2027-01-29", "2027-01-30", "2027-01-31");

    @TempDir
    Path folder;

    private final int port = Ports.block(4);
    private final List<Process> processes = new ArrayList<>();
    private Running shell;
    private PrintStream keyboard;
    private Running engine;
    private PrintStream toEngine;

    @AfterEach
    void stop() {
        List<ProcessHandle> all = processes.stream()
                .flatMap(process -> Stream.concat(process.descendants(), Stream.of(process.toHandle())))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        Poll.until("all have ended", () -> processes.stream().noneMatch(Process::isAlive));
    }

    @Test
    void twoClientsTradeThroughARestartAndAnExpiry() throws Exception {
        Launcher.assumePackaged();
        ForeignProgram.assumeQuickFixCpp();
        List<String> blocks = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve("docs/trading/run-a-broker.md")))
                .results()
                .map(block -> block.group(1).replace("8080", "" + port).replace("8081", "" + (port + 1)))
                .toList();
        assertThat(Stream.of(1, 2, 4).flatMap(block -> blocks.get(block).lines()))
                .hasSizeLessThanOrEqualTo(9);
        openShell();
        run(blocks.get(0));
        String said = runEach(
                blocks.get(1).replace("broker init", "broker init --http " + (port + 2) + " --fix " + (port + 3)));
        Map<String, String> secrets = Pattern.compile("client (\\w+) saved, secret (\\w+)")
                .matcher(said)
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
        trade(secrets);
        runEach(blocks.get(2));
        Poll.until("Bob is back", () -> heard("bob logon").size() == 2);
        toEngine.println("bob G 11=cut 41=rest 55=H100-28FEB27 54=1 38=2 44=2.40" + FIELDS);
        await("|11=cut|", "|150=5|", "|151=2|");
        run(blocks.get(3));
        Poll.until("January has ended", () -> Files.exists(statement(DAYS.getLast(), "bob")));
        await("|11=day|", "|150=C|");
        assertThat(runEach(blocks.get(4))).contains("closing_cash,,,,,,USD,20213.00");
        assertThat(figure(DAYS.getLast(), "bob", "closing_cash")).isEqualByComparingTo("19775.00");
        checkLedgers();
        toEngine.println("bob F 11=end 41=cut 55=H100-28FEB27 54=1 60=20270201-10:00:00");
        await("|11=end|", "|150=4|");
        assertThat(heard("|35=3|")).as("session-level rejects").isEmpty();
    }

    private void trade(Map<String, String> secrets) throws Exception {
        String url = "http://127.0.0.1:" + (port + 2);
        run(
                "until curl -s -H 'Authorization: Bearer ann:%s' %s/api/instruments | grep -Eq '\"%s\"[^}]*\"margin\":[1-9]'; do sleep 1; done"
                        .formatted(secrets.get("ann"), url, JANUARY));
        ForeignProgram.Run page = ForeignProgram.run(
                ROOT.resolve("ui"),
                Map.of(),
                "node",
                "e2e/broker-order.mjs",
                url,
                "ann",
                secrets.get("ann"),
                JANUARY,
                "3",
                "2.50");
        assertThat(page.status()).as(page.output()).isZero();
        run("g++ -std=c++14 -w " + ROOT.resolve("exchange/fix/engines/cpp/client.cpp")
                + " -lquickfix -pthread -o client");
        Files.writeString(folder.resolve("client.cfg"), """
                [SESSION]
                ConnectionType=initiator
                BeginString=FIX.4.4
                SenderCompID=bob
                TargetCompID=BROKER
                Username=bob
                Password=%s
                SocketConnectHost=127.0.0.1
                SocketConnectPort=%d
                StartTime=00:00:00
                EndTime=00:00:00
                HeartBtInt=30
                UseDataDictionary=N
                FileStorePath=store
                [DEFAULT]
                ReconnectInterval=1
                """.formatted(secrets.get("bob"), port + 3));
        Process client = start(new ProcessBuilder(folder.resolve("client").toString(), "client.cfg"));
        engine = new Running(client);
        toEngine = new PrintStream(client.getOutputStream(), true, StandardCharsets.US_ASCII);
        await("bob logon");
        toEngine.println("bob D 11=sell 55=" + JANUARY + " 54=2 38=3 44=2.50" + FIELDS);
        toEngine.println("bob D 11=rest 55=H100-28FEB27 54=1 38=5 44=2.40 59=1" + FIELDS);
        toEngine.println("bob D 11=day 55=H100-28FEB27 54=1 38=1 44=2.39" + FIELDS);
        await("|11=sell|", "|39=2|", "|31=2.5|", "|12=6|");
        await("|11=day|", "|150=0|");
    }

    /** Whatever the clients have not lost to the house is at a venue or at the bank, where their deposits lie. */
    private void checkLedgers() throws IOException {
        BigDecimal held = new BigDecimal("40000");
        for (String venue : List.of("alpha", "beta")) {
            JsonNode key = JsonMapper.shared().readTree(Files.readString(folder.resolve(venue + ".json")));
            String answer =
                    run("curl -s -u %s:%s 'http://127.0.0.1:%d/api/v2/private/get_account_summary?currency=USD'; echo"
                            .formatted(
                                    key.path("client_id").asString(),
                                    key.path("client_secret").asString(),
                                    "alpha".equals(venue) ? port : port + 1));
            held = held.add(
                    JsonMapper.shared().readTree(answer).at("/result/balance").asDecimal());
        }
        // Both sides of 3 lots, at a maker's fee of 0.75 and a taker's of 1.50
        assertThat(held).isEqualByComparingTo("239993.25");
        for (String day : DAYS) {
            assertThat(figure(day, "ann", "equity").add(figure(day, "bob", "equity")))
                    .as(day)
                    .isEqualByComparingTo("39988.00");
            assertThat(figure(day, "house", "equity"))
                    .as(day)
                    .isEqualByComparingTo(held.subtract(new BigDecimal("39988")));
        }
        assertThat(run("calx broker status"))
                .contains("USD 239993.25 held, 39988.00 owed to clients, 200005.25 excess");
    }

    private Path statement(String day, String account) {
        return folder.resolve("broker/broker-data/statements/" + day + "/" + account + ".csv");
    }

    private BigDecimal figure(String day, String account, String name) throws IOException {
        String line = Files.readAllLines(statement(day, account)).stream()
                .filter(each -> each.contains(name + ",,"))
                .findFirst()
                .orElseThrow();
        return new BigDecimal(line.substring(line.lastIndexOf(',') + 1));
    }

    private void openShell() throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash").redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        ROOT + ":" + System.getenv("PATH"),
                        "CALX_BUILD",
                        "never",
                        "CALX_JAVA_HOME",
                        System.getProperty("java.home"),
                        "CALX_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1"));
        Process bash = start(builder);
        shell = new Running(bash);
        keyboard = new PrintStream(bash.getOutputStream(), true, StandardCharsets.UTF_8);
        run("set -m; trap 'failed=$?' ERR");
    }

    private Process start(ProcessBuilder builder) throws IOException {
        processes.add(builder.directory(folder.toFile()).start());
        return processes.getLast();
    }

    /** Like a reader, it waits for a broker that it has started. */
    private String runEach(String block) {
        StringBuilder said = new StringBuilder();
        for (String line : block.lines().toList()) {
            long starts = shell.output().stream()
                    .filter(each -> each.startsWith("active"))
                    .count();
            said.append(run(line)).append('\n');
            if (line.endsWith("&")) {
                Poll.until(
                        "the broker is active",
                        () -> shell.output().stream()
                                        .filter(each -> each.startsWith("active"))
                                        .count()
                                > starts);
            }
        }
        return said.toString();
    }

    /** @return what was printed meanwhile */
    private String run(String commands) {
        int from = shell.output().size();
        keyboard.println("failed=0; {\n" + commands + "\n} < /dev/null; echo \"" + DONE + "$failed\"");
        Poll.slowlyUntil(commands, () -> shell.output().stream().skip(from).anyMatch(line -> line.startsWith(DONE)));
        List<String> said = shell.output().stream().skip(from).toList();
        assertThat(said).as(commands).contains(DONE + 0);
        return said.stream().takeWhile(line -> !line.startsWith(DONE)).collect(Collectors.joining("\n"));
    }

    private void await(String... parts) {
        try {
            Poll.slowlyUntil(
                    "the engine prints " + List.of(parts), () -> !heard(parts).isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError(String.join("\n", heard()) + engine.errors() + shell.output(), e);
        }
    }

    private List<String> heard(String... parts) {
        return engine.output().stream()
                .map(line -> line.replace('\u0001', '|'))
                .filter(line -> Stream.of(parts).allMatch(line::contains))
                .toList();
    }
}
