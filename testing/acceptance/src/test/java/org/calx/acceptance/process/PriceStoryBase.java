package org.calx.acceptance.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.calx.acceptance.process.InstalledVenue.Client;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.index.input.ObservationCsv;
import org.calx.index.print.PrintLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The customers, simulated machines and list prices of a story on the venue of {@code calx init} under {@code calx up}. */
abstract class PriceStoryBase {
    private static final LocalDate FIRST = LocalDate.of(2026, 8, 31);

    @TempDir
    Path folder;

    final List<SimulatedCluster> clusters = new ArrayList<>();
    final List<Client> customers = new ArrayList<>();
    InstalledVenue venue;
    HttpRpc agents;
    int accounts;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(agents, venue);
    }

    String prints() {
        try {
            return Files.readString(folder.resolve("v/index/out").resolve(PrintLog.FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void writePrices() throws IOException {
        List<String> lines = new ArrayList<>(List.of(ObservationCsv.HEADER));
        for (int day = 0; day <= 32; day++) {
            for (int cloud = 0; cloud < 7; cloud++) {
                int step = cloud == 0 ? day : 0;
                boolean hasRisen = day == 32 && cloud >= 5;
                lines.add("%s,list,c%d,,US,H100,%d,on-demand,USD,gpu-hour,%s,,direct,0"
                        .formatted(
                                FIRST.plusDays(day - 30),
                                cloud,
                                1 + step / 3,
                                hasRisen ? 2.75 : List.of(2.5, 2.8, 3.14).get(step % 3)));
            }
        }
        Files.write(Files.createDirectories(folder.resolve("v/prices")).resolve("lists.csv"), lines);
    }

    Client customer() {
        venue.operate("account open --name customer" + ++accounts);
        venue.operate("deposit --amount 3000000 --currency USD --account " + accounts);
        Client client = venue.client(accounts, "read,trade,provider,withdraw,manage");
        call(
                client,
                "private/calx.set_allowance",
                "'currency': 'USD', 'amount': 9000000, 'agent_id': %s",
                call(client, "public/grid.get_info", "").get("agent_id"));
        customers.add(client);
        return client;
    }

    Client provider(String price, int nodes) {
        Client owner = customer();
        // The stand-in joins as a real cluster, because simulated machines reach no real fixing.
        SimulatedCluster cluster = new SimulatedCluster(
                new AgentClient((method, params) -> agents.call(
                        method, params.has("simulated") ? ((ObjectNode) params).put("simulated", false) : params)),
                ("secret" + accounts).repeat(5));
        cluster.join(
                call(owner, "private/grid.create_join_token", "").get("token").asString(), "cluster" + accounts, "DE");
        cluster.offer(
                nodes,
                GradeClass.A,
                BigDecimal.ONE,
                new Price("H100", new BigDecimal(price), false, Optional.empty(), 0));
        clusters.add(cluster);
        return owner;
    }

    void approve(Client officer, int account) {
        Client applicant = customers.get(account - 1);
        call(applicant, "private/supervision.submit_application", """
                'application': {'name': 'Customer%d Simulated', 'company': false, 'country': 'DE', 'birth_date': '1980-01-01',
                'identifier': 'P%<d', 'owners': [], 'bank_accounts': ['1000000%<d'], 'risk_disclosure_accepted': true,
                'experience_years': 5, 'can_bear_losses': true}""", account);
        call(
                applicant,
                "private/supervision.add_document",
                "'kind': 'identity', 'content': '%s'",
                Base64.getEncoder().encodeToString("%PDF-1.4 simulated".getBytes(StandardCharsets.UTF_8)));
        call(
                officer,
                "private/supervision.decide_application",
                "'account_id': %d, 'revision': %s, 'state': 'approved', 'reason': 'reviewed'",
                account,
                call(applicant, "private/supervision.complete_application", "").get("revision"));
    }

    void moveTo(int day, String time) {
        venue.operate("clock --hold --wait --set " + FIRST.plusDays(day) + "T" + time + ":00Z");
        clusters.forEach(SimulatedCluster::tick);
    }

    static JsonNode call(Client client, String method, String fields, Object... values) {
        return client.post(method, "{" + fields.formatted(values).replace('\'', '"') + "}");
    }
}
