package org.calx.lab.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Rules;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Anvil;
import org.calx.lab.demo.DemoParticipant;
import org.calx.lab.run.DemoService;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.service.method.ApiJson;

/** The demo's bridge, on an anvil that makes a block each second. Its chain and keys are kept in the service's folder. */
public final class ChainDemo implements DemoService {
    static final String USER = "chain-user";
    static final int USER_ACCOUNT = 762;
    static final String TREASURY = "bridge-treasury";
    static final int TREASURY_ACCOUNT = 761;
    static final int SENDER = 76;

    private static final long FUNDS_MICROS = 100_000_000 * Currency.MICROS;
    private static final long VAULT_MICROS = 1_000_000 * Currency.MICROS;
    private static final long DAILY_LIMIT_MICROS = 250_000 * Currency.MICROS;

    private final Path cache;
    private final Set<String> neighbours;
    private String config = "";
    private Anvil anvil;
    private Deployed deployed;

    /** The demo's contracts. */
    record Deployed(Portal portal, String dollar, String locks) {}

    /** @param cache where anvil is installed @param neighbours the names of the demo's other services */
    public ChainDemo(Path cache, Set<String> neighbours) {
        this.cache = cache;
        this.neighbours = neighbours;
    }

    @Override
    public String name() {
        return "bridge";
    }

    @Override
    public int senderId() {
        return SENDER;
    }

    @Override
    public String config() {
        return config;
    }

    @Override
    public List<DemoParticipant> participants() {
        return List.of(
                new DemoParticipant(TREASURY_ACCOUNT, 0, TREASURY, FUNDS_MICROS, 0, 0),
                new DemoParticipant(USER_ACCOUNT, 0, USER, FUNDS_MICROS, 0, 0));
    }

    /** Participants' own keys may not withdraw. */
    @Override
    public List<ApiKey> staff() {
        int scopes = ApiKey.READ | ApiKey.TRADE | ApiKey.WITHDRAW;
        return List.of(
                new ApiKey(TREASURY + "-wallet", TREASURY_ACCOUNT, scopes),
                new ApiKey(USER + "-wallet", USER_ACCOUNT, scopes));
    }

    @Override
    public AutoCloseable prepare(Context context) throws IOException {
        Path folder = context.folder().toAbsolutePath();
        anvil = new Anvil(
                cache,
                "--block-time",
                "1",
                "--mixed-mining",
                "--state",
                folder.resolve("chain.json").toString(),
                "--state-interval",
                "30",
                "--prune-history",
                "128");
        try {
            anvil.node().call("evm_setTime", Instant.now().getEpochSecond());
            anvil.fund(Wallet.open(folder.resolve("relayer.key")));
            Path file = folder.resolve("contracts.json");
            if (!Files.exists(file) || !Files.exists(folder.resolve("chain.json"))) {
                ApiJson.MAPPER.writeValue(file, deploy(folder));
            }
            deployed = ApiJson.MAPPER.readValue(file, Deployed.class);
            Files.writeString(
                    folder.resolve("custody.secret"), context.secrets().get(TREASURY + "-wallet"));
        } catch (IOException | RuntimeException e) {
            anvil.close();
            throw e;
        }
        config = """
            rpc = ["%s"], chain-id = %d, portal = "%s", account = %d
            relayer-key = relayer.key, signer-keys = [signer-1.key, signer-2.key]
            poll = 1s, destination-wait = 0s, feeds = [H100, B200]
            gateway = "%s", client-id = %s-wallet, client-secret-file = custody.secret
            leases = true, titles = %b, anchor-interval = %ds
            """.formatted(
                        anvil.url(),
                        deployed.portal().chainId(),
                        deployed.portal().address(),
                        TREASURY_ACCOUNT,
                        context.url(),
                        TREASURY,
                        neighbours.contains("finance"),
                        neighbours.contains("supervision") ? 10 : 0);
        return anvil;
    }

    private Deployed deploy(Path folder) {
        Transactor user = anvil.fund(Wallet.open(folder.resolve("user.key")));
        String dollar = user.deploy("TestDollar", 6);
        List<String> signers = IntStream.rangeClosed(1, 3)
                .mapToObj(
                        n -> Wallet.open(folder.resolve("signer-" + n + ".key")).address())
                .toList();
        Portal portal = user.deployPortal(dollar, new Rules(signers, 2, 3, 3, DAILY_LIMIT_MICROS));
        user.send(dollar, "mint(address,uint256)", user.wallet().address(), FUNDS_MICROS);
        user.send(dollar, "approve(address,uint256)", portal.address(), Long.MAX_VALUE);
        user.send(portal.address(), "deposit(uint32,uint256)", TREASURY_ACCOUNT, VAULT_MICROS);
        return new Deployed(portal, dollar, user.deploy("HashedTimeLock"));
    }

    @Override
    public AutoCloseable startParticipants(Context context) {
        System.err.printf(
                """

            A local chain with test money runs at %s (chain id %d). Its contracts are unaudited.
                portal          %s
                test dollar     %s
                time locks      %s
                keys            %s
            A simulated user deposits, withdraws and tokenises a lease. Open this link, and then Chain:
                %s/#key=%s-wallet:%s

            """,
                anvil.url(),
                deployed.portal().chainId(),
                deployed.portal().address(),
                deployed.dollar(),
                deployed.locks(),
                context.folder().toAbsolutePath(),
                context.url(),
                USER,
                context.secrets().get(USER + "-wallet"));
        return Thread.startVirtualThread(new ChainUser(context, deployed.portal(), anvil.node()))::interrupt;
    }
}
