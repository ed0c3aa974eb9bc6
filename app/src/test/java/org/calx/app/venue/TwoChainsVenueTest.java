package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Anvil;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.report.Ports;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.process.SoftHsm;
import org.calx.testkit.process.ToolCache;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An operator follows {@code docs/chain/operating.md} on a new venue under {@code calx up}, with two anvils and keys in SoftHSM. */
@Tag("long")
class TwoChainsVenueTest {
    private static final int CUSTODY = 1;
    private static final int ALICE = 2;

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final int port = Ports.next();
    private final String url = "http://127.0.0.1:" + port;
    private Path home;
    private Running venue;
    private Chain first;
    private Chain second;
    private HttpRpc alice;

    /** A chain with a deployed portal, and Alice's wallet on it. */
    private record Chain(long id, Anvil anvil, Transactor user, String dollar, int decimals, String portal) {
        void deposit(int account, long dollars) {
            BigInteger units = BigInteger.valueOf(dollars).multiply(BigInteger.TEN.pow(decimals));
            user.send(dollar, "mint(address,uint256)", user.wallet().address(), units);
            user.send(dollar, "approve(address,uint256)", portal, units);
            user.send(portal, "deposit(uint32,uint256)", account, units);
        }

        long dollars(String holder) {
            return new BigDecimal(view(dollar, "balanceOf(address)", holder), decimals).longValueExact();
        }

        long titles() {
            return view(
                            Abi.address(view(portal, "titles()")),
                            "balanceOf(address)",
                            user.wallet().address())
                    .longValue();
        }

        private BigInteger view(String contract, String signature, Object... arguments) {
            return Abi.view(anvil.node(), contract, Abi.call(signature, arguments), "latest", 1)
                    .getFirst();
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void cashAndATitleCrossThroughAReorganisationAKillAndARestore() throws Exception {
        Launcher.assumePackaged();
        SoftHsm device = new SoftHsm(folder);
        for (String name : List.of("relayer", "signer")) {
            device.tool("--keypairgen", "--key-type", "EC:secp256k1", "--label", name);
            Files.writeString(key(name), device.uri(name));
        }
        first = deploy(31_337, 6);
        second = deploy(8_453, 18);
        home = folder.resolve("venue");
        Calx.output("init", home, "--trial", "--http", port);
        up();
        setUp();
        cash();
        title();
        restore();
    }

    private Path key(String name) {
        return folder.resolve(name + ".key");
    }

    private String address(String name) {
        return Calx.output("bridge", "key", key(name)).strip();
    }

    private Chain deploy(long id, int decimals) {
        Anvil anvil = new Anvil(ToolCache.folder("anvil"), "--chain-id", Long.toString(id));
        opened.add(anvil);
        anvil.fund(Wallet.read(key("relayer")));
        Transactor user = anvil.fund(Wallet.open(key("alice")));
        String dollar = user.deploy("TestDollar", decimals);
        String printed = calx(
                "bridge deploy --rpc %s --key %s --stablecoin %s --signers %s,%s --quorum 1 --price-quorum 2 --large-quorum 2 --daily-limit 1000",
                anvil.url(), key("relayer"), dollar, address("signer"), address("outside"));
        return new Chain(id, anvil, user, dollar, decimals, printed.split("\"")[1]);
    }

    private static String calx(String command, Object... values) {
        return Calx.output(Stream.of(command.formatted(values).split(" ")).toArray());
    }

    private String operate(String command) {
        return calx("operate %s --dir %s", command, home);
    }

    private void up() {
        venue = Launcher.start(
                Map.of("SOFTHSM2_CONF", folder.resolve("softhsm2.conf").toString()), "up", home.toString());
        opened.add(venue);
        venue.awaitLine("listening ");
    }

    private JsonNode openAccount(int id, String name) {
        operate("account open --name " + name);
        return ApiJson.MAPPER.readTree(
                operate("key create --json --scopes read,trade,withdraw,provider --account " + id));
    }

    private HttpRpc signIn(JsonNode key) {
        HttpRpc rpc = new HttpRpc(
                url, key.path("client_id").asString(), key.path("client_secret").asString());
        opened.add(rpc);
        return rpc;
    }

    private static JsonNode call(HttpRpc rpc, String method, String params, Object... values) {
        return rpc.call(method, ApiJson.MAPPER.readTree(params.formatted(values).replace('\'', '"')));
    }

    private void setUp() throws IOException {
        JsonNode custody = openAccount(CUSTODY, "bridge");
        operate("deposit --amount 100000 --account " + CUSTODY);
        alice = signIn(openAccount(ALICE, "alice"));
        Path secret = Files.writeString(
                folder.resolve("bridge.secret"), custody.path("client_secret").asString());
        Files.writeString(
                home.resolve("venue.conf"),
                """
            services.bridge {
              account = %d, chain-id = %d, portal = "%s", rpc = ["%s"]
              relayer-key = "%s", signer-keys = ["%s"], poll = 500ms, destination-wait = 0s
              titles = true, client-id = "%s", client-secret-file = "%s"
              chains.%d { portal = "%s", rpc = ["%s"] }
            }
            """.formatted(
                                CUSTODY,
                                first.id,
                                first.portal,
                                first.anvil.url(),
                                key("relayer"),
                                key("signer"),
                                custody.path("client_id").asString(),
                                secret,
                                second.id,
                                second.portal,
                                second.anvil.url()),
                StandardOpenOption.APPEND);
        operate("apply");
        await("both chains", () -> supply().path("balanced").asBoolean());
        int agent = ApiJson.MAPPER
                .readTree(calx("bridge status --chain-id %d --url %s", second.id, url))
                .path("agent_id")
                .asInt();
        for (HttpRpc account : List.of(signIn(custody), alice)) {
            call(account, "private/calx.set_allowance", "{'agent_id': %d, 'currency': 'USD', 'amount': 100000}", agent);
        }
    }

    private JsonNode supply() {
        return call(alice, "public/bridge.get_supply", "{}");
    }

    private JsonNode lastTransfer() {
        return call(alice, "private/bridge.get_transfers", "{}").path(0);
    }

    private long balance() {
        return call(alice, "private/get_account_summary", "{'currency': 'USD'}")
                .path("balance")
                .asLong();
    }

    /** Both chains make blocks meanwhile. */
    private void await(String what, BooleanSupplier condition) {
        awaitWithoutBlocks(what, () -> {
            List.of(first, second).forEach(chain -> chain.anvil.mine(1));
            return condition.getAsBoolean();
        });
    }

    private static void awaitWithoutBlocks(String what, BooleanSupplier condition) {
        System.out.println("waiting for " + what);
        Poll.slowlyUntil(what, () -> {
            try {
                return condition.getAsBoolean();
            } catch (RpcException e) {
                System.out.println(what + ": " + e.getMessage());
                return false;
            }
        });
    }

    private void awaitState(String state) {
        await(
                "the state " + state,
                () -> state.equals(lastTransfer().path("state").asString("")));
    }

    private long withdraw(long dollars) {
        String target = "'chain_id': " + second.id;
        call(alice, "private/bridge.add_destination", "{'destination': '%s', %s}", wallet(), target);
        return call(
                        alice,
                        "private/bridge.withdraw",
                        "{'request_id': 'w%d', 'amount': %1$d, 'address': '%s', %s}",
                        dollars,
                        wallet(),
                        target)
                .path("transfer_id")
                .asLong();
    }

    private String wallet() {
        return first.user.wallet().address();
    }

    private void cash() {
        first.deposit(ALICE, 777);
        awaitWithoutBlocks("the pending deposit", () -> !call(alice, "private/bridge.get_pending_deposits", "{}")
                .isEmpty());
        first.anvil.node().call("anvil_reorg", 3, List.of());
        second.deposit(CUSTODY, 3_000);
        first.deposit(ALICE, 5_000);
        await(
                "the deposits",
                () -> balance() == 5_000 && supply().path("settled").asLong() == 8_000);

        withdraw(400);
        awaitWithoutBlocks("the payment", () -> second.dollars(wallet()) == 400);
        venue.kill();
        second.anvil.node().call("anvil_reorg", 1, List.of());
        assertThat(second.dollars(wallet())).isZero();
        up();
        awaitState("done");

        long large = withdraw(1_500);
        awaitState("sending");
        assertThat(calx("bridge status --chain-id %d --url %s", second.id, url)).contains("\"missing\" : 1");
        calx(
                "bridge approve %d --to %s --amount 1500 --key %s --portal %s --chain-id %d --url %s",
                large, wallet(), key("outside"), second.portal, second.id, url);
        awaitState("done");
        assertThat(List.of(
                        balance(),
                        second.dollars(wallet()),
                        first.dollars(first.portal),
                        second.dollars(second.portal)))
                .containsExactly(3_100L, 1_900L, 5_000L, 1_100L);
    }

    private void title() {
        SimulatedCluster cluster = new SimulatedCluster(new AgentClient(alice::call), "5e".repeat(32));
        cluster.join(
                call(alice, "private/grid.create_join_token", "{}")
                        .path("token")
                        .asString(),
                "hall",
                "US");
        cluster.offer(1, GradeClass.A, BigDecimal.ONE, new Price("H100", BigDecimal.TWO, false, Optional.empty(), 1));
        cluster.tick();
        operate("provider admit --account " + ALICE);
        await("a title", () -> !alice.call(
                        "private/finance.register_titles", call(alice, "private/grid.get_title_statement", "{}"))
                .isEmpty());
        long title = call(alice, "private/finance.get_titles", "{}")
                .at("/0/title_id")
                .asLong();
        String transfer = "{'title_id': %d, 'to_account': %d, 'reference': '%s'}";

        call(alice, "private/finance.transfer_title", transfer, title, CUSTODY, wallet());
        awaitState("locked");
        assertThat(List.of(first.titles(), second.titles())).containsExactly(1L, 0L);
        first.user.send(
                first.portal,
                "redeemTitle(uint64,uint32)",
                lastTransfer().path("transfer_id").asLong(),
                ALICE);
        awaitState("done");
        call(alice, "private/finance.transfer_title", transfer, title, CUSTODY, second.id + ":" + wallet());
        awaitState("locked");
        assertThat(List.of(first.titles(), second.titles())).containsExactly(0L, 1L);
        await("the count", () -> supply().at("/chains/1/titles").asInt() == 1);
        System.out.println(calx("bridge supply --url %s", url));
        assertThat(Calx.run("status", home).out()).contains("bridge").doesNotContain("halted");
    }

    /** The backup lacks a payment on the second chain, which Alice could otherwise take again on the first. */
    private void restore() {
        Path backup = folder.resolve("backup.zip");
        calx("backup %s --out %s", home, backup);
        withdraw(50);
        awaitState("done");
        venue.terminate();
        venue.exitCode();

        home = folder.resolve("restored");
        calx("restore %s %s", backup, home);
        calx("go-live %s", home);
        up();
        await("both chains", () -> supply().findValuesAsString("health").equals(List.of("running", "running")));
        Calx.Result status = Calx.run("status", home);
        assertThat(status.exitCode()).isNotZero();
        assertThat(status.out() + status.err()).contains("chain 8453 has paid out 50.00 to a destination of");
        assertThat(second.dollars(wallet())).isEqualTo(1_950);
        venue.terminate();
        venue.exitCode();
    }
}
