package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A lab hedges September at 2.50, the index rises 30 %, and the lab gets machines at 2.50 plus a basis of 0.10. The GPUs are simulated. */
class HedgeToMachineTest {
    private static final String FUTURE = "'instrument_name': 'H100-30SEP26'";
    private static final Instant MONTH = Instant.parse("2026-09-01T00:00:00Z");
    private static final int PROVIDER = 1;
    private static final int LAB = 2;
    private static final int OTHER = 3;

    @TempDir
    Path temp;

    private final Map<Integer, JsonNode> keys = new HashMap<>();
    private final Map<Integer, HttpRpc> connections = new HashMap<>();
    private InProcessVenue venue;
    private SimulatedCluster cluster;

    @AfterEach
    void close() {
        connections.values().forEach(HttpRpc::close);
        connections.clear();
        if (venue != null) {
            venue.close();
            venue = null;
        }
    }

    @Test
    void theBillShowsThePromisedPrice() throws IOException {
        play(() -> {});
    }

    @Test
    @Tag("long")
    void aRestartAfterEachStepChangesNothing() throws IOException {
        play(() -> {
            close();
            venue = InProcessVenue.open(temp.resolve("venue"));
        });
    }

    private void play(Runnable afterStep) throws IOException {
        open();
        call(PROVIDER, "sell", FUTURE + ", 'amount': 16, 'price': 2.50");
        call(LAB, "buy", FUTURE + ", 'amount': 16, 'price': 2.50");
        afterStep.run();
        venue.operate("fixing", "--product", "H100", "--price", "3.25");
        afterStep.run();
        JsonNode lease = convert();
        afterStep.run();
        resellHalfOfTheFirstDay(lease);
        afterStep.run();
        venue.setTime(MONTH);
        await(LAB, "grid.get_lease", "'lease_id': " + lease, is("running"));
        JsonNode job = call(LAB, "grid.submit_job", "'request_id': 'job', 'command': 'train', 'lease_id': " + lease);
        await(LAB, "grid.get_jobs", "", page -> is("succeeded").test(page.at("/jobs/0")));
        assertThat(job.get("lease_id")).isEqualTo(lease);
        afterStep.run();
        venue.setTime(MONTH.plusSeconds(3_600));

        JsonNode billed = await(
                LAB,
                "grid.get_lease",
                "'lease_id': " + lease,
                found -> found.get("billed").decimalValue().signum() > 0);
        assertThat(billed.get("billed").decimalValue())
                .as("8 GPUs for an hour at 3.35")
                .isEqualByComparingTo("26.80");
        assertThat(call(LAB, "grid.get_bill", "").toString()).containsPattern("2\\.60* an hour with the hedge");
    }

    private void open() throws IOException {
        Path folder = temp.resolve("venue");
        Calx.output(
                "init",
                folder,
                "--with",
                "compute",
                "--hours",
                "always",
                "--http",
                0,
                "--start",
                "2026-08-31T12:00:00Z");
        Files.writeString(
                folder.resolve("venue.conf"),
                "services.grid { dispute-window = 0s, silence-timeout = 1h }\n",
                StandardOpenOption.APPEND);
        venue = InProcessVenue.open(folder);
        venue.operate("fixing", "--product", "H100", "--price", "2.50");
        for (int account = PROVIDER; account <= OTHER; account++) {
            venue.operate("account", "open", "--name", "customer-" + account);
            venue.operate("deposit", "--account", account, "--amount", 100_000);
            keys.put(
                    account,
                    ApiJson.MAPPER.readTree(venue.operate(
                            "key", "create", "--json", "--account", account, "--scopes", "read,trade,provider")));
        }
        String token = call(PROVIDER, "grid.create_join_token", "").get("token").asString();
        SimulatedCluster joining = new SimulatedCluster(
                new AgentClient((method, params) -> connection(PROVIDER).call(method, params)), "a".repeat(64));
        joining.join(token, "hall", "US");
        joining.offer(2, GradeClass.A, BigDecimal.ONE, new Price("H100", BigDecimal.TEN, false, Optional.empty(), 0));
        cluster = joining;
    }

    /** @return the lease's number */
    private JsonNode convert() {
        call(
                PROVIDER,
                "grid.quote_basis",
                FUTURE + ", 'request_id': 'basis', 'side': 'sell', 'lots': 16, 'basis': 0.10");
        JsonNode sum = await(
                LAB,
                "grid.price_conversion",
                FUTURE,
                found -> found.get("index").decimalValue().compareTo(new BigDecimal("3.25")) == 0);
        assertThat(sum.get("rent").decimalValue()).as("11,680 hours at 3.35").isEqualByComparingTo("39128");
        assertThat(sum.get("all_in_total").decimalValue()).as("at 2.60").isEqualByComparingTo("30368");
        allow(LAB, 39_128);
        JsonNode conversion =
                call(LAB, "grid.convert", "'request_id': 'convert', 'lots': 16, 'quote_id': " + sum.get("quote_id"));
        await(LAB, "grid.get_conversion", "'conversion_id': " + conversion.get("conversion_id"), is("done"));
        await(LAB, "get_position", FUTURE, position -> position.get("size").asInt() == 0);
        return conversion.get("lease_id");
    }

    private void resellHalfOfTheFirstDay(JsonNode lease) {
        String terms =
                "'request_id': 'day', 'gpus': 8, 'hours': 24, 'price': 3.50, 'start_s': " + MONTH.getEpochSecond();
        call(LAB, "grid.sell", terms + ", 'lease_id': " + lease);
        allow(OTHER, 672);
        JsonNode bid = call(OTHER, "grid.buy", terms + ", 'model': 'H100'");
        await(OTHER, "grid.get_order", "'order_id': " + bid.get("order_id"), is("filled"));
    }

    private void allow(int account, int amount) {
        JsonNode agent = connection(account)
                .call("public/grid.get_info", ApiJson.MAPPER.createObjectNode())
                .get("agent_id");
        call(account, "calx.set_allowance", "'currency': 'USD', 'amount': %d, 'agent_id': %s".formatted(amount, agent));
    }

    private static Predicate<JsonNode> is(String state) {
        return found -> state.equals(found.path("state").asString());
    }

    private JsonNode call(int account, String method, String fields) {
        return await(account, method, fields, _ -> true);
    }

    /** Repeats a call until it is accepted and its result is as expected. The cluster reports meanwhile. */
    private JsonNode await(int account, String method, String fields, Predicate<JsonNode> isExpected) {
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
                        venue.url(),
                        key.get("client_id").asString(),
                        key.get("client_secret").asString()));
    }
}
