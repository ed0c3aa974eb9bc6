package org.calx.broker.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.calx.broker.sim.Rig;
import org.calx.service.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Roles, approvals, the audit log and the bank's statements, over HTTP. Carol and Dave are operators. */
class OfficeTest {
    private static final String DEPOSIT = "'client':'ann','currency':'USD','amount':900000000,'reference':'wire'";
    private static final String CREDIT = "'client':'ann','credit_line':5000000";
    private static final String CONFIG = """
            http = "127.0.0.1:0", operator-secret = "the secret of the owner"
            instruments.H100 { units-per-lot = 730, tick = 0.01, margin = 200 }
            venues.a { type = simulated, prices.H100 = 2.50, listings.H100 {} }
            clients.ann { secret = "the secret of ann" }
            """;
    private static final String RULES = "office { two-approvals = true, bank-statements = true }";

    @TempDir
    private Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> secrets =
            new HashMap<>(Map.of("operator", "the secret of the owner", "ann", "the secret of ann"));
    private final AtomicLong nowNs = new AtomicLong(Rig.START_NS);
    private RunningBroker broker;

    @BeforeEach
    void hire() throws IOException {
        restart(RULES);
        List.of("carol", "dave")
                .forEach(name -> secrets.put(
                        name,
                        call("operator", "POST staff", "'name':'" + name + "'", 200)
                                .path("secret")
                                .asString()));
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        broker.close();
    }

    private void restart(String rules) throws IOException {
        if (broker != null) {
            broker.close();
        }
        BrokerConfig config = BrokerConfig.read(Files.writeString(folder.resolve("broker.conf"), CONFIG + rules));
        broker = RunningBroker.start(config, Optional.empty(), () -> false, () -> {}, nowNs::get)
                .orElseThrow();
    }

    private JsonNode call(String person, String route, String fields, int status) {
        String[] words = route.split(" ");
        URI address =
                URI.create("http://127.0.0.1:" + broker.addresses().get("http").port() + "/api/" + words[1]);
        HttpRequest request = HttpRequest.newBuilder(address)
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + person + ":" + secrets.get(person))
                .method(words[0], HttpRequest.BodyPublishers.ofString("{" + fields.replace('\'', '"') + "}"))
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private String propose(String route, String fields) {
        return "'proposal_id':" + call("carol", route, fields, 202).get("proposal_id");
    }

    private long available() {
        return call("ann", "GET account", "", 200).path("available").asLong();
    }

    private JsonNode proof() {
        return call("dave", "GET office", "", 200).at("/proofs/0");
    }

    private List<String> acts() {
        return call("dave", "GET audit", "", 200)
                .valueStream()
                .map(row -> row.at("/act/person").asString() + " "
                        + row.at("/act/step").asString())
                .toList();
    }

    @Test
    void oneClerkBooksNothingAndTwoAreFoundOutByTheBank() throws IOException {
        String deposit = propose("POST payments", DEPOSIT);
        assertThat(propose("POST payments", DEPOSIT)).isEqualTo(deposit);
        call("carol", "POST approvals", deposit, 403);
        call("ann", "POST approvals", deposit, 403);
        propose("POST clients", CREDIT);
        restart(RULES);
        assertThat(available()).isZero();

        call("dave", "POST approvals", deposit, 200);
        call("operator", "POST approvals", deposit, 400);
        assertThat(available()).isEqualTo(900_000_000);
        assertThat(acts()).endsWith("carol proposed", "carol denied", "carol proposed", "dave approved", "dave done");
        assertThat(proof().path("status").asString()).isEqualTo("statement_due");

        String statement = "'currency':'USD','closing':0,'date':"
                + call("dave", "GET office", "", 200).get("date");
        propose("POST bank-statements", statement);
        call("dave", "POST bank-statements", statement, 200);
        restart(RULES);
        assertThat(proof().path("difference").asLong()).isEqualTo(-900_000_000);
        assertThat(proof().at("/open_items/0").asString()).contains("ann (wire)");

        call(
                "dave",
                "POST approvals",
                propose("POST payments", DEPOSIT.replace(":9", ":-9").replace("wire", "undo")),
                200);
        assertThat(proof().path("status").asString()).isEqualTo("proved");
    }

    @Test
    void aProposalEndsWithItsHourItsWithdrawalOrItsProposersAccess() {
        call("carol", "POST payments", DEPOSIT.replace("900000000", "'much'"), 400);
        String expired = propose("POST clients", CREDIT);
        nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
        call("dave", "POST approvals", expired, 400);
        String withdrawn = propose("POST clients", CREDIT);
        call("dave", "DELETE proposals", withdrawn, 200);
        call("dave", "POST approvals", withdrawn, 400);
        String orphan = propose("POST clients", CREDIT);
        call("operator", "POST staff", "'name':'carol','login':'none'", 200);
        call("dave", "POST approvals", orphan, 400);
        call("operator", "POST staff", "'name':'dave','login':'none'", 200);
        call("operator", "POST payments", DEPOSIT, 202);
        assertThat(available()).isZero();
    }

    @Test
    void rolesBoundWhatStaffDoAndSurviveANewSecret() {
        call("operator", "POST staff", "'name':'dave','role':'compliance'", 200);
        call("dave", "POST freeze", "'client':'ann'", 200);
        call("dave", "POST approvals", propose("POST payments", DEPOSIT), 403);
        call("dave", "POST payments", DEPOSIT, 403);
        call("dave", "POST staff", "'name':'dave','role':'operator'", 403);
        call("carol", "POST staff", "'name':'dave'", 403);
        call("operator", "POST staff", "'name':'dave','role':'regulator'", 200);
        secrets.put(
                "dave",
                call("dave", "POST staff", "'name':'dave'", 200).path("secret").asString());
        call("dave", "POST unfreeze", "'client':'ann'", 403);
        call("dave", "DELETE orders/1", "'client':'ann'", 403);
        assertThat(call("dave", "GET audit", "", 200).toString()).doesNotContain(secrets.values());
    }

    @Test
    void withoutTheRulesOnePersonActsButIsLoggedAndACutLogIsFound() throws IOException {
        restart("");
        call("carol", "POST payments", DEPOSIT, 200);
        assertThat(acts()).endsWith("carol requested", "carol done");
        assertThat(call("dave", "GET audit-damage", "", 200)).isEmpty();

        Path file = folder.resolve("broker-data/office.db");
        try (Store store = Store.sqlite(file)) {
            store.transact(sql -> sql.update("DELETE FROM audit_chunk"));
        }
        assertThat(call("dave", "GET audit-damage", "", 200)).hasSize(1);
        // Later entries must not sign over the gap.
        call("carol", "POST payments", DEPOSIT, 503);
        call("carol", "POST freeze", "'client':'ann'", 200);
        call("carol", "POST unfreeze", "'client':'ann'", 503);
        call("carol", "DELETE orders/unknown", "'client':'ann'", 404);
        call("operator", "POST staff", "'name':'carol','login':'none'", 200);
        call("carol", "GET office", "", 401);
        assertThat(call("dave", "GET audit-damage", "", 200)).hasSize(1);
        broker.close();
        Files.delete(file);
        assertThatThrownBy(() -> restart("")).hasMessageContaining("office.db is missing");
    }
}
