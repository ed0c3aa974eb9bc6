package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.service.MailServer;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A lab signs up and hedges September at 2.50. The index rises 30 %, and the lab gets machines at 2.50 plus a basis of 0.10. The GPUs are
 * simulated.
 */
class HedgeToMachineTest {
    private static final String FUTURE = "'instrument_name': 'H100-30SEP26'";
    private static final Instant MONTH = Instant.parse("2026-09-01T00:00:00Z");
    private static final int PROVIDER = 1;
    private static final int OTHER = 2;
    private static final int LAB = 3;

    private final Map<Integer, JsonNode> keys = new HashMap<>();
    private final Map<Integer, HttpRpc> connections = new HashMap<>();
    private final MailServer mail = new MailServer();
    private Path folder;
    private InProcessVenue inProcess;
    private Running process;
    private int gridAgentId;
    private String url;
    private SimulatedCluster cluster;

    @BeforeEach
    void init(@TempDir Path temp) throws IOException {
        folder = temp.resolve("venue");
        Calx.output(
                "init",
                folder,
                "--with",
                "compute,identity",
                "--hours",
                "always",
                "--http",
                0,
                "--start",
                "2026-08-31T12:00:00Z");

        Files.writeString(folder.resolve("venue.conf"), """
                services.grid { dispute-window = 0s, silence-timeout = 1h }
                services.identity { %s }
                """.formatted(mail.signUpConfig()), StandardOpenOption.APPEND);
    }

    @AfterEach
    void close() {
        connections.values().forEach(HttpRpc::close);
        mail.close();
        if (inProcess != null) {
            inProcess.close();
        }
        if (process != null) {
            process.terminate();
            process.exitCode();
        }
    }

    @Test
    void theStatementShowsThePromisedPrice() throws IOException, GeneralSecurityException {
        inProcess = InProcessVenue.open(folder);
        url = inProcess.url();
        play(() -> {}, () -> {});
    }

    @Test
    void aKillWhileMoneyMovesChangesNothing() throws IOException, GeneralSecurityException {
        startProcess();
        play(() -> {}, this::killAndRestart);
    }

    @Test
    @Tag("long")
    void aKillAtEachStepChangesNothing() throws IOException, GeneralSecurityException {
        startProcess();
        play(this::killAndRestart, this::killAndRestart);
    }

    private void killAndRestart() {
        process.kill();
        connections.values().forEach(HttpRpc::close);
        connections.clear();
        startProcess();
    }

    private void startProcess() {
        Launcher.assumePackaged();
        process = Launcher.start("up", folder.toString());
        url = process.awaitLine("listening ");
    }

    /**
     * Plays the story.
     *
     * @param crash runs between two steps
     * @param crashInPayment runs while the conversion and the resale are being paid
     */
    private void play(Runnable crash, Runnable crashInPayment) throws IOException, GeneralSecurityException {
        openOthers();
        keys.put(LAB, new Stranger(url, mail).signUp("ada@lab.example", "Quartz Lab"));
        crash.run();
        payIn();
        hedge();
        crash.run();
        operate("fixing", "--product", "H100", "--price", "3.25");
        crash.run();
        JsonNode lease = convert(crashInPayment);
        resellHalfOfTheFirstDay(lease, crashInPayment);
        setTime(MONTH);
        await(LAB, "grid.get_lease", "'lease_id': " + lease, is("running"));
        call(LAB, "grid.submit_job", "'request_id': 'job', 'command': 'train', 'lease_id': " + lease);
        crash.run();
        await(LAB, "grid.get_jobs", "", page -> is("running").test(page.at("/jobs/0")));
        setTime(MONTH.plusSeconds(3_600));
        await(LAB, "grid.get_jobs", "", page -> is("succeeded").test(page.at("/jobs/0")));
        crash.run();
        checkMoney(lease);
    }

    private void openOthers() {
        operate("fixing", "--product", "H100", "--price", "2.50");
        for (int account = PROVIDER; account <= OTHER; account++) {
            operate("account", "open", "--name", "customer-" + account);
            keys.put(
                    account,
                    ApiJson.MAPPER.readTree(operate(
                            "key", "create", "--json", "--account", account, "--scopes", "read,trade,provider")));
        }
        String token = call(PROVIDER, "grid.create_join_token", "").get("token").asString();
        gridAgentId = connection(PROVIDER)
                .call("public/grid.get_info", ApiJson.MAPPER.createObjectNode())
                .get("agent_id")
                .asInt();
        SimulatedCluster joining = new SimulatedCluster(
                new AgentClient((method, params) -> connection(PROVIDER).call(method, params)), "a".repeat(64));
        joining.join(token, "hall", "US");
        joining.offer(2, GradeClass.A, BigDecimal.ONE, new Price("H100", BigDecimal.TEN, false, Optional.empty(), 0));
        operate("provider", "admit", "--account", PROVIDER);
        cluster = joining;
    }

    /** As a bank's connector does with each statement that it fetches. */
    private void payIn() throws IOException {
        StringBuilder rows = new StringBuilder("date,amount,currency,balance,reference\n");
        for (int account = PROVIDER; account <= LAB; account++) {
            String reference =
                    call(account, "identity.get_pay_in", "").get("reference").asString();
            rows.append("2026-08-31,100000,USD,%d,%s\n".formatted(account * 100_000, reference));
        }
        operate("reconcile", "--book", "--statement", Files.writeString(folder.resolveSibling("bank.csv"), rows));
        awaitCash(LAB, "100000");
    }

    private void hedge() {
        call(PROVIDER, "sell", FUTURE + ", 'amount': 16, 'price': 2.50");
        assertThat(call(LAB, "buy", FUTURE + ", 'amount': 16, 'price': 2.50")
                        .at("/order/filled_amount")
                        .asInt())
                .isEqualTo(16);
    }

    /** @return the lease's number */
    private JsonNode convert(Runnable crash) {
        allow(PROVIDER, 50_000);
        call(
                PROVIDER,
                "grid.quote_basis",
                FUTURE + ", 'request_id': 'basis', 'side': 'sell', 'lots': 16, 'basis': 0.10");
        JsonNode sum = await(LAB, "grid.price_conversion", FUTURE, has("index", "3.25"));
        assertThat(sum.get("rent").decimalValue()).as("11,680 hours at 3.35").isEqualByComparingTo("39128");
        assertThat(sum.get("all_in_total").decimalValue()).as("at 2.60").isEqualByComparingTo("30368");
        allow(LAB, 39_128);
        String request = "'request_id': 'convert', 'lots': 16, 'quote_id': " + sum.get("quote_id");
        JsonNode conversion = call(LAB, "grid.convert", request);
        crash.run();
        assertThat(await(LAB, "grid.convert", request, is("done")).get("lease_id"))
                .isEqualTo(conversion.get("lease_id"));
        await(LAB, "get_position", FUTURE, has("size", "0"));
        return conversion.get("lease_id");
    }

    private void resellHalfOfTheFirstDay(JsonNode lease, Runnable crash) {
        String terms =
                "'request_id': 'day', 'gpus': 8, 'hours': 24, 'price': 3.50, 'start_s': " + MONTH.getEpochSecond();
        call(LAB, "grid.sell", terms + ", 'lease_id': " + lease);
        allow(OTHER, 672);
        JsonNode bid = call(OTHER, "grid.buy", terms + ", 'model': 'H100'");
        crash.run();
        JsonNode resold = await(OTHER, "grid.get_order", "'order_id': " + bid.get("order_id"), is("filled"));
        assertThat(resold.get("lease_ids")).hasSize(1);
    }

    /** Each side of the resale has had 8 GPUs for an hour. */
    private void checkMoney(JsonNode lease) {
        await(LAB, "grid.get_lease", "'lease_id': " + lease, has("billed", "26.80"));
        await(OTHER, "grid.get_spending", "", has("billed", "28.00").and(has("held", "644")));
        // 53.60 less the commission of 2.5 %.
        await(PROVIDER, "grid.get_fleet", "", has("earned", "52.26"));
        assertThat(call(LAB, "grid.get_bill", "").toString()).contains("2.60 an hour with the hedge");
        Path statement = folder.resolve("statements/2026-08-31/" + LAB + ".txt");
        Poll.slowlyUntil("the end of day writes the statement", () -> Files.exists(statement));
        assertThat(statement)
                .content()
                .containsPattern("variation .* 8760.00 ")
                .containsPattern("H100-30SEP26 +rented +16 +11680 +3.25 +0.10 +3.35 +2.50 +2.60 +30368.00");
        // 100,000 + 8,760 from the futures - 48 of fees - 3.35 for each of the 11,488 hours kept + 0.15 on 8 resold
        // hours, less 2.5 % of that gain.
        awaitCash(LAB, "70228.37");
    }

    private void awaitCash(int account, String amount) {
        await(account, "get_account_summary", "'currency': 'USD'", has("balance", amount));
    }

    private String operate(Object... arguments) {
        return Calx.output(Stream.of(List.of("operate"), List.of(arguments), List.of("--dir", folder))
                .flatMap(List::stream)
                .toArray());
    }

    private void setTime(Instant time) {
        operate("clock", "--set", time, "--hold");
    }

    private static Predicate<JsonNode> has(String field, String number) {
        return found -> found.get(field).decimalValue().compareTo(new BigDecimal(number)) == 0;
    }

    private void allow(int account, int amount) {
        call(
                account,
                "calx.set_allowance",
                "'currency': 'USD', 'amount': %d, 'agent_id': %s".formatted(amount, gridAgentId));
    }

    private static Predicate<JsonNode> is(String state) {
        return found -> state.equals(found.path("state").asString());
    }

    /** Calls once nothing is due. A rejection fails the test. */
    private JsonNode call(int account, String method, String fields) {
        operate("clock", "--wait");
        return await(account, method, fields, _ -> true, RpcException::isTransient);
    }

    /** Repeats a call until it is accepted and its result is as expected. The cluster reports meanwhile. */
    private JsonNode await(int account, String method, String fields, Predicate<JsonNode> isExpected) {
        return await(account, method, fields, isExpected, _ -> true);
    }

    private JsonNode await(
            int account,
            String method,
            String fields,
            Predicate<JsonNode> isExpected,
            Predicate<RpcException> isRepeated) {
        JsonNode params = ApiJson.MAPPER.readTree("{" + fields.replace('\'', '"') + "}");
        Object[] last = new Object[1];
        try {
            Poll.slowlyUntil(method, () -> {
                try {
                    if (cluster != null) {
                        cluster.tick();
                    }
                    last[0] = connection(account).call("private/" + method, params);
                    return isExpected.test((JsonNode) last[0]);
                } catch (RpcException e) {
                    if (!isRepeated.test(e)) {
                        throw e;
                    }
                    last[0] = e;
                    return false;
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; the last answer was " + last[0], e);
        }
        return (JsonNode) last[0];
    }

    private HttpRpc connection(int account) {
        JsonNode key = keys.get(account);
        return connections.computeIfAbsent(
                account,
                _ -> new HttpRpc(
                        url,
                        key.get("client_id").asString(),
                        key.get("client_secret").asString()));
    }
}
