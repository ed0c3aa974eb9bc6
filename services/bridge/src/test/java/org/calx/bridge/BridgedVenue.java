package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SigningKey;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.config.ConfigFile;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Rules;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Anvil;
import org.calx.bridge.tool.Cosigner;
import org.calx.grid.GridProvider;
import org.calx.grid.client.AgentClient;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Enrolment.Price;
import org.calx.model.Currency;
import org.calx.model.PrivilegeSet;
import org.calx.model.SenderRole;
import org.calx.service.Problem;
import org.calx.service.ServiceProvider;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.store.Transaction;
import org.calx.testkit.process.ToolCache;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/** An exchange, the grid and the bridge on one thread and a virtual clock, with a real anvil. Every result is checked against its declaration. */
final class BridgedVenue implements AutoCloseable {
    static final int ALICE = 1;
    static final int BOB = 2;
    static final int SELLER = 3;
    static final int TREASURY = 4;
    static final int SENDER = 76;
    static final long DOLLAR = 1_000_000;
    static final long FUNDS = 100_000;
    static final Path CACHE = ToolCache.folder("anvil");
    static final Instant START = Instant.parse("2027-01-15T12:00:00Z");

    /** The bridge has the first two. Rounds need three, and large payments four. */
    static final List<Wallet> SIGNERS =
            IntStream.range(0, 4).mapToObj(n -> wallet("signer " + n)).toList();

    static final int GRID = 20;
    private static final int GATEWAY = 21;
    private static final Duration STEP = Duration.ofMillis(100);

    final Anvil anvil = new Anvil(CACHE, "--timestamp", Long.toString(START.getEpochSecond()));
    final Node chain = anvil.node();
    final ClockedVenue venue = new ClockedVenue(START, LocalDate.of(2027, 1, 15));
    final Transactor alice = anvil.fund(wallet("alice"));
    final Transactor bob = anvil.fund(wallet("bob"));
    final String dollar;
    final Path folder;
    final ExchangeClient operator;

    /** What the bridge uses from its next start. */
    List<Node> nodes = List.of(chain);

    /** Stands in for the supervision service, and for others that a test adds. */
    Rpc otherServices = (_, _) -> {
        throw new RpcException("service_unavailable", "it is down");
    };

    final Map<Long, List<Node>> otherChains = new HashMap<>();
    final Crashes crashes = new Crashes();
    Portal portal;
    long nowS = START.getEpochSecond();

    final VenueMirror books = new VenueMirror(Detail.ACCOUNTS);
    private final EventFeed feed = venue.exchange.feed(0);
    private final ExchangeClient gateway = venue.exchange.client(GATEWAY, 1);
    private final List<HostedService> neighbours = new ArrayList<>();
    private final Map<Integer, SigningKey> keys = new HashMap<>();
    private List<Settings> settings;
    private HostedService bridge;
    private Bridge service;
    private SimulatedCluster cluster;

    /** @param config overrides the bridge's keys */
    BridgedVenue(Path folder, int decimals, String config) throws IOException {
        this.folder = folder;
        anvil.fund(wallet("relayer"));
        dollar = alice.deploy("TestDollar", decimals);
        portal = alice.deployPortal(
                dollar, new Rules(SIGNERS.stream().map(Wallet::address).toList(), 2, 3, 4, 5_000 * DOLLAR));
        for (Transactor person : List.of(alice, bob)) {
            BigInteger units = BigInteger.valueOf(FUNDS).multiply(BigInteger.TEN.pow(decimals));
            person.send(dollar, "mint(address,uint256)", person.wallet().address(), units);
            person.send(dollar, "approve(address,uint256)", portal.address(), units.shiftLeft(8));
        }
        anvil.mine(Anvil.FINALITY_BLOCKS);
        venue.done(venue.operator.setOperatorKey(1, SenderRole.OPERATOR, key(1).publicKey()));
        operator = venue.exchange.client(1, 2, key(1));
        done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        done(operator.setOperatorKey(SENDER, SenderRole.SERVICE, key(SENDER).publicKey()));
        done(operator.setPrivileges(SENDER, PrivilegeSet.of(new BridgeProvider().privileges())));
        for (int account = ALICE; account <= TREASURY; account++) {
            done(operator.openAccount(account, "account " + account));
            done(operator.deposit(account, Currency.USD, FUNDS * DOLLAR));
            allow(account, SENDER, 10 * FUNDS);
        }
        configure(config);
    }

    static Wallet wallet(String name) {
        return new Wallet(Hash.sha3String(name));
    }

    void configure(String config) throws IOException {
        for (String name : List.of("signer 0", "signer 1", "relayer")) {
            Files.writeString(folder.resolve(name), Hash.sha3String(name));
        }
        String text = """
            rpc = ["%s"], chain-id = %d, portal = "%s", account = %d, poll = 100ms, destination-wait = 0s, account-daily-limit = 3000
            relayer-key = relayer, signer-keys = ["signer 0", "signer 1"], stall-after = 7d
            gateway = "%1$s", client-id = unused, client-secret-file = relayer
            """.formatted(anvil.url(), portal.chainId(), portal.address(), TREASURY);
        settings = Settings.ofChains(
                ConfigFile.read(Files.writeString(folder.resolve("bridge.conf"), text + config), BridgeProvider.KEYS));
        restart();
        work();
    }

    /** Starts the grid, with eight H100 nodes at 2.00. */
    void startGrid() throws IOException {
        host(new GridProvider(() -> Instant.ofEpochSecond(nowS)), GRID, "silence-timeout = 1d");
        cluster = new SimulatedCluster(
                new AgentClient(as(0)), Hash.sha3String("cluster").substring(2));
        cluster.join(
                as(SELLER)
                        .call("private/grid.create_join_token", Map.of(), JsonNode.class)
                        .path("token")
                        .asString(),
                "north",
                "DE");
        cluster.offer(8, GradeClass.A, BigDecimal.ONE, new Price("H100", BigDecimal.TWO, false, Optional.empty(), 0));
        cluster.tick();
    }

    /** Runs another real service, which every account allows to hold its cash. */
    void host(ServiceProvider provider, int sender, String config) throws IOException {
        done(operator.setOperatorKey(sender, SenderRole.SERVICE, key(sender).publicKey()));
        done(operator.setPrivileges(sender, PrivilegeSet.of(provider.privileges())));
        IntStream.rangeClosed(ALICE, TREASURY).forEach(account -> allow(account, sender, FUNDS));
        Files.writeString(folder.resolve(provider.name() + ".conf"), config);
        neighbours.add(hosted(provider, sender).start());
        work();
    }

    private HostedService hosted(ServiceProvider provider, int sender) {
        return new HostedService(venue.exchange, provider, sender, folder.resolve(provider.name() + ".conf"))
                .signedWith(key(sender))
                .unguarded();
    }

    /** Drops the bridge with all that it has in memory, and starts another on its store. */
    void restart() {
        stop();
        Function<Settings, List<Node>> watched = each -> otherChains
                .getOrDefault(
                        each.portal().chainId(),
                        nodes.stream()
                                .map(node -> Mining.untilMined(node, chain))
                                .toList())
                .stream()
                .map(crashes::afterSending)
                .toList();
        Rpc services = crashes.afterHandover(this::asGateway);
        Executor serviceThread = task -> {
            task.run();
            crashes.afterWriting(bridge.store);
        };
        bridge = hosted(new BridgeProvider(), SENDER)
                .createdBy((runtime, api) -> service = new Bridge(
                        runtime,
                        api,
                        settings,
                        new Bridge.Wiring(
                                () -> Instant.ofEpochSecond(nowS),
                                Runnable::run,
                                serviceThread,
                                watched,
                                _ -> services)))
                .start();
    }

    private JsonNode asGateway(String method, JsonNode params) {
        try {
            return as(TREASURY).call(method, params);
        } catch (ApiException e) {
            throw new RpcException(e.error().message(), e.reason());
        }
    }

    void stop() {
        if (bridge != null) {
            bridge.store.close();
        }
    }

    /** Runs until the bridge has done a whole round, and the exchange has answered. */
    void work() {
        for (int rounds = 0, cycle = 0; rounds < 1; cycle++) {
            assertThat(cycle).as("cycles until the bridge is idle").isLessThan(10_000);
            Duration later = STEP;
            int busy;
            boolean dead;
            do {
                busy = 0;
                for (HostedService each : all()) {
                    busy += each.cycle(later);
                }
                busy += feed.poll(books, 1_000);
                later = Duration.ZERO;
                dead = crashes.isDead(bridge.store);
            } while (busy > 0 && !dead);
            if (dead) {
                restart();
            } else if (all().stream().allMatch(other -> other.runtime.isWorking())) {
                rounds++;
            }
        }
    }

    /** Lets what is mined become final, and the bridge book it. */
    void finalise() {
        anvil.mine(Anvil.FINALITY_BLOCKS);
        work();
    }

    /** Lets the bridge send its orders, and book them once they are final. */
    void settle() {
        work();
        finalise();
    }

    /** Lets time pass on the venue and the chain. */
    void pass(Duration time) {
        nowS += time.toSeconds();
        venue.pass(time);
        chain.call("evm_increaseTime", time.toSeconds());
        anvil.mine(1);
        if (cluster != null) {
            cluster.tick();
        }
        work();
    }

    /** Replaces the last blocks by empty ones. */
    void reorganise(int depth) {
        chain.call("anvil_reorg", depth, List.of());
    }

    void allow(int account, int agent, long dollars) {
        done(gateway.setAllowance(account, agent, dollars * DOLLAR, Currency.USD));
    }

    void done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            gateway.poll();
            operator.poll();
        }
        venue.done(command);
    }

    private SigningKey key(int sender) {
        return keys.computeIfAbsent(sender, _ -> SigningKey.generate());
    }

    /** The API of all services, as an account sees it. */
    Rpc as(int account) {
        return (method, params) -> all().stream()
                .filter(each -> each.method(method) != null)
                .findFirst()
                .map(each -> each.call(method, Caller.account(account, "key"), params))
                .orElseGet(() -> otherServices.call(method, params));
    }

    private List<HostedService> all() {
        return Stream.concat(neighbours.stream(), Stream.of(bridge)).toList();
    }

    /** Calls a private method, such as {@code bridge.withdraw}, with names and values. */
    JsonNode call(int account, String method, Object... params) {
        Map<Object, Object> named = new HashMap<>();
        IntStream.range(0, params.length / 2).forEach(i -> named.put(params[2 * i], params[2 * i + 1]));
        return as(account).call("private/" + method, named, JsonNode.class);
    }

    <T> T transact(Function<Transaction, T> work) {
        return bridge.runtime.transact(work);
    }

    void audit() {
        assertThat(bridge.runtime.recovery().auditAll()).isEmpty();
    }

    List<String> problems() {
        return service.problems().stream().map(Problem::text).toList();
    }

    JsonNode info() {
        return as(0).call("public/bridge.get_info", Map.of(), JsonNode.class);
    }

    JsonNode lastTransfer(int account) {
        return call(account, "bridge.get_transfers").path(0);
    }

    Cosigner cosigner(int number) {
        return new Cosigner(as(0), portal, SIGNERS.get(number));
    }

    void deposit(Transactor from, long account, long dollars) {
        from.send(portal.address(), "deposit(uint32,uint256)", account, dollars * DOLLAR);
    }

    /** @return the transfer's number */
    long withdraw(int account, Transactor to, long dollars) {
        call(account, "bridge.add_destination", "destination", to.wallet().address());
        return call(
                        account,
                        "bridge.withdraw",
                        "request_id",
                        UUID.randomUUID().toString(),
                        "address",
                        to.wallet().address(),
                        "amount",
                        dollars)
                .path("transfer_id")
                .asLong();
    }

    /** How an account's free cash has changed, in dollars. */
    double gain(int account) {
        return (double) books.accounts().get(account).balanceMicros(Currency.USD) / DOLLAR - FUNDS;
    }

    long heldMicros(int account) {
        return books.obligations().holds(account).stream()
                .filter(hold -> hold.agentSenderId() == SENDER)
                .mapToLong(ExchangeEvent.HoldChanged::heldMicros)
                .sum();
    }

    /** How a person's tokens have changed, in dollars. */
    double gain(Transactor person) {
        return view(dollar, "balanceOf(address)", person.wallet().address()).doubleValue() / DOLLAR - FUNDS;
    }

    BigInteger view(String contract, String signature, Object... arguments) {
        return Abi.view(chain, contract, Abi.call(signature, arguments), "latest", 1)
                .getFirst();
    }

    @Override
    public void close() {
        anvil.close();
        stop();
        neighbours.forEach(HostedService::close);
    }
}
