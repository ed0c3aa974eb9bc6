package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.calx.acceptance.process.InstalledVenue.Client;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Two ways to take another's money, on the venue of {@code calx init} under {@code calx up}, with simulated machines and fixings by hand. */
@Tag("long")
class FairClaimsTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 8, 31);
    private static final int CASH = 3_000_000;
    private static final int NODES = 8;

    @TempDir
    Path folder;

    private final List<SimulatedCluster> clusters = new ArrayList<>();
    private InstalledVenue venue;
    private HttpRpc agents;
    private int accounts;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(agents, venue);
    }

    @Test
    void neitherABorrowerNorADefaulterGainsByMisbehaving() throws IOException {
        venue = InstalledVenue.ofCheckout(folder);
        venue.init("--start 2026-08-31T09:00:00Z");
        venue.up();
        agents = new HttpRpc(venue.url());
        moveTo(0, "09:30");
        venue.operate("fixing --product H100 --price 2.50");

        Client lab = customer();
        aBorrowerCannotEmptyItsCollateral(lab);
        aProviderIsNotPaidForSwitchingOff(lab);
    }

    private void aBorrowerCannotEmptyItsCollateral(Client lender) {
        Client friend = customer();
        Client borrower = provider();
        JsonNode titles = call(borrower, "private/grid.get_title_statement", "");
        borrower.post("private/finance.register_titles", titles.toString());
        call(borrower, "private/finance.request_loan", """
                'request_id': 'a', 'terms': {'model': 'H100', 'gpus': 64, 'commitment': 1200000, 'rate': 0.1, 'months': 36, 'running_cost': 0.55,
                'covenants': [{'ratio': 'ltv', 'limit': 0.7, 'first_month': 0, 'cure_days': 10, 'consequence': 'default'}]}""");
        call(lender, "private/finance.fund_loan", "'request_id': 'b', 'id': 1");
        venue.operate("clock --wait");
        double value = call(borrower, "private/finance.draw", "'request_id': 'c', 'id': 1, 'amount': 1200000")
                .get("collateral_value")
                .asDouble();

        assertThatThrownBy(() -> sign(friend, borrower, 36, "0.01")).hasMessageContaining("secure a loan");

        sign(friend, borrower, 36, "1.85");
        Poll.slowlyUntil("the lender has notice", () -> call(lender, "private/home.get_notifications", "")
                .toString()
                .contains("new_claim"));
        JsonNode loan = call(lender, "private/finance.get_loans", "").get(0);
        assertThat(loan.get("collateral_value").asDouble()).isEqualTo(value);
        assertThat(loan.at("/covenants/0/state").asString()).isEqualTo("met");
    }

    private void aProviderIsNotPaidForSwitchingOff(Client lab) {
        Client provider = provider();
        String id = "'contract_id': " + sign(lab, provider, 24, "1.85");
        moveTo(0, "10:30");
        moveTo(1, "09:30");
        venue.operate("fixing --product H100 --price 1.85");
        moveTo(1, "10:30");
        assertThat(call(lab, "private/grid.get_contract", id)
                        .at("/buyer_security/held")
                        .asDouble())
                .as("the deposit, and 0.65 on a million hours")
                .isGreaterThan(1_000_000);

        IntStream.rangeClosed(1, NODES).forEach(node -> clusters.getLast().set("n" + node, NodeState.FAILED));
        for (int day = 1; day < 9 && !call(lab, "private/grid.get_contract", id).has("defaulter"); day++) {
            moveTo(day, "22:00");
            moveTo(day + 1, "10:00");
        }

        JsonNode contract = call(lab, "private/grid.get_contract", id);
        assertThat(contract.path("defaulter").asString("")).isEqualTo("provider");
        assertThat(contract.at("/buyer_security/held").asDouble()).isZero();
        assertThat(call(provider, "private/grid.get_fleet", "").get("earned").asDouble())
                .as("at most the rent of its two days")
                .isLessThan(2 * 24 * 64 * 1.85);
    }

    /** Returns the number of a new contract for 64 GPUs. */
    private JsonNode sign(Client buyer, Client provider, int months, String price) {
        clusters.forEach(SimulatedCluster::tick);
        JsonNode tenderId = call(
                        buyer,
                        "private/grid.post_tender",
                        "'request_id': 'at%s', 'terms': {'model': 'H100', 'gpus': 64, 'months': %d, 'start_s': %d}",
                        price,
                        months,
                        Instant.parse(FIRST + "T10:30:00Z").getEpochSecond())
                .get("tender_id");
        call(provider, "private/grid.answer_tender", "'tender_id': %s, 'price': %s", tenderId, price);
        JsonNode contract = call(buyer, "private/grid.accept_answer", "'tender_id': %s, 'answer_id': 1", tenderId);
        venue.operate("clock --wait");
        return contract.get("contract_id");
    }

    private Client customer() {
        venue.operate("account open --name customer" + ++accounts);
        venue.operate("deposit --amount " + CASH + " --currency USD --account " + accounts);
        Client client = venue.client(accounts, "read,trade,provider,withdraw,manage");
        for (String service : List.of("grid", "finance")) {
            call(
                    client,
                    "private/calx.set_allowance",
                    "'currency': 'USD', 'amount': 9000000, 'agent_id': %s",
                    call(client, "public/" + service + ".get_info", "").get("agent_id"));
        }
        return client;
    }

    private Client provider() {
        Client owner = customer();
        SimulatedCluster cluster = new SimulatedCluster(new AgentClient(agents), ("secret" + accounts).repeat(5));
        cluster.join(
                call(owner, "private/grid.create_join_token", "").get("token").asString(), "cluster" + accounts, "DE");
        cluster.offer(
                NODES,
                GradeClass.A,
                BigDecimal.ONE,
                new Price("H100", new BigDecimal("1.85"), false, Optional.empty(), 0));
        cluster.tick();
        clusters.add(cluster);
        return owner;
    }

    private void moveTo(int day, String time) {
        venue.operate("clock --hold --wait --set " + FIRST.plusDays(day) + "T" + time + ":00Z");
        clusters.forEach(SimulatedCluster::tick);
    }

    private static JsonNode call(Client client, String method, String fields, Object... values) {
        return client.post(method, "{" + fields.formatted(values).replace('\'', '"') + "}");
    }
}
