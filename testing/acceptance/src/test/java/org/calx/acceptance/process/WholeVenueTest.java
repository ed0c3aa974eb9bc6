package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Running.Submit;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Work.JobState;
import org.calx.testkit.client.Api;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A customer uses every service of a venue whose files nobody has edited, and loses nothing in a crash or a restore. */
@Tag("system")
class WholeVenueTest {
    private static final String DATE = "2026-08-05";
    private static final String CALL = "H100-30SEP26-2d5-C";
    private static final String FUND = "H100-1X";
    private static final String OWN_IBAN = "DE89370400440532013000";
    private static final String OTHER_IBAN = "GB33BUKB20201555555555";
    private static final String STATEMENT = "private/records.get_statement?format=csv&date=" + DATE;

    /** All that the customer has, as far as it stays the same while the market is closed. */
    private static final List<String> BELONGINGS = List.of(
            "private/get_user_trades_by_currency?currency=any",
            "private/get_withdrawals?currency=USD",
            "private/finance.get_holdings",
            "private/grid.get_jobs",
            "private/identity.get_bank_accounts",
            "private/supervision.get_standing",
            STATEMENT);

    @TempDir
    Path folder;

    private InstalledVenue venue;
    private InstalledVenue.Client alice;
    private InstalledVenue.Client bob;
    private InstalledVenue.Client officer;
    private JobView job;

    @AfterEach
    void killEverything() {
        if (venue != null) {
            venue.close();
        }
    }

    @Test
    void inOneProcess() throws IOException {
        useEveryServiceAndKeepAllOfIt("");
    }

    /** Long, because it starts 13 JVMs three times. */
    @Test
    @Tag("long")
    void inSeparateProcesses() throws IOException {
        useEveryServiceAndKeepAllOfIt("--processes separate");
    }

    private void useEveryServiceAndKeepAllOfIt(String form) throws IOException {
        venue = new InstalledVenue(folder);
        try {
            runStory(form);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + venue.diagnose(), e);
        }
    }

    private void runStory(String form) {
        venue.init("--start " + DATE + "T12:00:00Z " + form);
        venue.up();
        assertThat(venue.jvms() == 1).as("runs in one process").isEqualTo(form.isEmpty());
        venue.operate("fixing --product H100 --price 2.50");
        alice = customer("alice", 1, "read,trade,withdraw,manage");
        bob = customer("bob", 2, "read,trade,provider");
        officer = venue.client(0, "compliance");

        tradeAnOption();
        InstalledVenue.Outcome scan = venue.run("provider scan --cores 1");
        if (scan.exitCode() == 0) {
            rentThisMachine();
        }
        withdrawToADeclaredBankAccount();
        buyAFundAndEndTheDay();
        List<JsonNode> before = belongings();

        venue.kill();
        venue.up();
        assertThat(belongings()).isEqualTo(before);

        venue.succeed("backup DIR --out " + folder.resolve("v.zip"));
        venue.lose();
        venue.succeed("restore " + folder.resolve("v.zip") + " DIR");
        venue.succeed("go-live DIR");
        venue.up();
        dismissTheUnknownHistory();
        assertThat(belongings()).isEqualTo(before);
        goOnTheNextDay();

        assumeTrue(job != null, "all passed but the rental, which needs root and bubblewrap: " + scan.text());
    }

    /** Without an archive, only the operator knows that nothing happened after the backup. */
    private void dismissTheUnknownHistory() {
        Poll.slowlyUntil(
                "the lost history is an open item",
                () -> venue.run("recover DIR").text().contains("  the history after"));
        String item = venue.run("recover DIR")
                .text()
                .lines()
                .filter(line -> line.contains("  the history after"))
                .findFirst()
                .orElseThrow()
                .split(" ")[0];
        assertThat(venue.run("status DIR").exitCode()).isNotZero();
        Poll.slowlyUntil(
                "every service answers", () -> !venue.run("recover DIR").text().contains("calx: "));
        venue.succeed("recover DIR --reason nothing-happened --dismiss " + item);
    }

    private InstalledVenue.Client customer(String name, int account, String scopes) {
        venue.operate("account open --name " + name);
        venue.operate("deposit --amount 100000 --account " + account);
        return venue.client(account, scopes);
    }

    /** One lot is 730 GPU-hours, so the premium is 146 and the fees are 1.50 for taking and 0.75 for making. */
    private void tradeAnOption() {
        Poll.slowlyUntil(
                "the call is marked above its intrinsic value of 0",
                () -> mark(CALL).signum() > 0);
        trade(CALL, "0.20");
        assertThat(summary(alice).get("balance").decimalValue()).isEqualByComparingTo("99852.50");
        Poll.slowlyUntil(
                "the seller has the premium",
                () -> summary(bob).get("balance").decimalValue().compareTo(new BigDecimal("100145.25")) == 0);
        assertThat(summary(bob).get("initial_margin").decimalValue()).isPositive();
    }

    /** The seller's order is rejected until the market is open and the instrument has its margin. */
    private void trade(String instrument, String price) {
        String order = "?amount=1&instrument_name=" + instrument + "&price=" + price;
        Poll.slowlyUntil(
                "the seller's order is accepted",
                () -> bob.api().call("private/sell" + order).has("result"));
        assertThat(alice.api().result("private/buy" + order).get("trades")).hasSize(1);
    }

    private void rentThisMachine() {
        String token =
                bob.api().result("private/grid.create_join_token").get("token").asString();
        String dir = " --dir " + folder.resolve("provider");
        venue.succeed("provider join --cores 1 --price 0.36 --url " + venue.url() + " --token " + token + dir);
        BuyerClient buyer = alice.buyer();
        Demand demand = Demand.of("CPU", 1, BigDecimal.ONE, Tier.STANDARD).atMost(new BigDecimal("0.36"));
        try (var agent = venue.start("provider run --vacate" + dir)) {
            Poll.slowlyUntil("this machine is on offer", () -> isOffered(buyer, demand));
            buyer.allow(buyer.quote(demand).total());
            job = buyer.call(
                    "submit_job",
                    new Submit(
                            "job",
                            Optional.empty(),
                            Optional.of(demand),
                            "sum",
                            Optional.empty(),
                            "sleep 1; echo $((6 * 7))",
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()),
                    JobView.class);
            assertThat(buyer.logs(job.jobId(), true, _ -> {}).state()).isEqualTo(JobState.SUCCEEDED);
            Poll.slowlyUntil(
                    "the job's second is metered",
                    () -> buyer.lease(job.leaseId()).usedS() > 0);
            agent.terminate();
            Poll.slowlyUntil("the agent has given the machine back", () -> !agent.isAlive());
        }
    }

    private static boolean isOffered(BuyerClient buyer, Demand demand) {
        try {
            return buyer.quote(demand).nodes() == 1;
        } catch (RpcException _) {
            return false;
        }
    }

    /** Supervision knows the bank account from her application, and the log names it by the identity service's id. */
    private void withdrawToADeclaredBankAccount() {
        alice.post("private/supervision.submit_application", """
                {"application": {"name": "Alice Doe", "company": false, "country": "DE", "birth_date": "1980-01-31",
                "identifier": "C01X00T47", "owners": [], "bank_accounts": ["%s"], "risk_disclosure_accepted": true,
                "experience_years": 3, "can_bear_losses": true}}""".formatted(OWN_IBAN));
        int revision = alice.api()
                .result("private/supervision.add_document?kind=identity&content=AAAA")
                .get("revision")
                .asInt();
        officer.api()
                .result("private/supervision.decide_application?account_id=1&state=approved&reason=ok&revision="
                        + revision);
        withdraw(OWN_IBAN);
    }

    private void withdraw(String iban) {
        venue.operate("bank-account add --account 1 --now --address " + iban);
        alice.api().result("private/withdraw?currency=USD&amount=100&address=" + iban);
    }

    /** A unit costs the first NAV of 25 and a dealing fee of 0.1 %, so 10,000 buy 399. */
    private void buyAFundAndEndTheDay() {
        Api api = alice.api();
        int agent = api.result("public/finance.get_info").get("agent_id").asInt();
        api.result("private/calx.set_allowance?currency=USD&amount=10000&agent_id=" + agent);
        api.result("private/finance.create_units?request_id=first&amount=10000&symbol=" + FUND);
        Poll.slowlyUntil("her cash is held", () -> holding().path("investing").asInt(0) == 10_000);

        venue.operate("clock --set 2026-08-06T07:31:00Z");
        Poll.slowlyUntil("she has units", () -> holding().path("units").asInt(0) > 0);
        assertThat(holding().get("units").asInt()).isEqualTo(399);
        Poll.slowlyUntil("her statement is final", () -> {
            JsonNode answer = api.call(STATEMENT);
            return answer.has("result") && !answer.toString().contains("has not ended");
        });
        assertThat(api.result(STATEMENT).toString()).contains(CALL);
        assertThat(venue.succeed("statement --dir DIR --account 1 --date " + DATE))
                .contains("alice", CALL);
    }

    private List<JsonNode> belongings() {
        Poll.slowlyUntil("the venue is well", () -> venue.run("status DIR").exitCode() == 0);
        Api api = alice.api();
        Poll.slowlyUntil("every service answers", () -> BELONGINGS.stream()
                .allMatch(query -> api.call(query).has("result")));
        assertThat(api.result("private/get_position?instrument_name=" + CALL)
                        .get("size")
                        .asInt())
                .isOne();
        if (job != null) {
            StringBuilder output = new StringBuilder();
            alice.buyer().logs(job.jobId(), false, bytes -> output.append(new String(bytes, StandardCharsets.UTF_8)));
            assertThat(alice.buyer().lease(job.leaseId()).usedS()).isPositive();
            assertThat(output).hasToString("42\n");
        }
        return BELONGINGS.stream().map(api::result).toList();
    }

    /** The restored services still act: the fund buys futures with her money, and a payment to a stranger is held. */
    private void goOnTheNextDay() {
        venue.operate("clock --set 2026-08-06T09:00:00Z");
        trade(CALL, "0.20");
        bob.api().result("private/sell?instrument_name=H100-30SEP26&amount=20&price=2.50");
        venue.operate("clock --set 2026-08-06T09:05:00Z");
        Poll.slowlyUntil("the fund has bought futures", () -> !alice.api()
                .result("public/finance.get_funds")
                .at("/0/positions")
                .isEmpty());

        assertThat(cases()).isEmpty();
        withdraw(OTHER_IBAN);
        Poll.slowlyUntil("supervision has opened a case", () -> !cases().isEmpty());
        assertThat(cases().at("/0/rules").toString()).contains("third_party_account");
    }

    private JsonNode cases() {
        return officer.api().result("private/supervision.get_cases").get("cases");
    }

    private JsonNode holding() {
        return alice.api().result("private/finance.get_holdings").path(0);
    }

    private BigDecimal mark(String instrument) {
        return alice.api()
                .call("public/ticker?instrument_name=" + instrument)
                .at("/result/mark_price")
                .decimalValue(BigDecimal.ZERO);
    }

    private static JsonNode summary(InstalledVenue.Client client) {
        return client.api().result("private/get_account_summary?currency=USD");
    }
}
