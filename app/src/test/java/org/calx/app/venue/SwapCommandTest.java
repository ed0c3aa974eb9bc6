package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Portal.Block;
import org.calx.bridge.chain.Rules;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Anvil;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.process.ToolCache;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's example of a swap, with processes that are killed. */
@Tag("long")
class SwapCommandTest {
    private static final long DAY_S = 86_400;

    @TempDir
    Path folder;

    private final Anvil one = new Anvil(ToolCache.folder("anvil"), "--chain-id", "1");
    private final Anvil two = new Anvil(ToolCache.folder("anvil"), "--chain-id", "8453");
    private Path file;
    private String leases;
    private String dollar;
    private String offer;
    private String accept;

    @BeforeEach
    void deploy() {
        Launcher.assumePackaged();
        for (String name : List.of("alice", "bob", "gas")) {
            List.of(one, two).forEach(chain -> chain.fund(wallet(name)));
        }
        Transactor bob = two.fund(wallet("bob"));
        dollar = bob.deploy("TestDollar", 6);
        bob.send(dollar, "mint(address,uint256)", bob.wallet().address(), 150_500_000);
        mintLease(one.fund(wallet("alice")));
        String lease = "lease:1:" + leases + ":7";
        String price = "token:8453:" + dollar + ":150.50";
        Path key = folder.resolve("alice");
        Calx.output("bridge", "deploy-locks", "--leases", "--rpc", one.url(), "--key", key);
        Calx.output("bridge", "deploy-locks", "--rpc", two.url(), "--key", key);
        file = folder.resolve("swap.json");
        offer = "offer --give %s --get %s --taker %s"
                .formatted(lease, price, bob.wallet().address());
        accept = "accept --give %s --get %s --redeem-for 12".formatted(price, lease);
    }

    private void mintLease(Transactor alice) {
        String address = alice.wallet().address();
        Portal portal = alice.deployPortal(alice.deploy("TestDollar", 6), new Rules(List.of(address), 1, 1, 1, 0));
        long startS = Block.read(one.node(), "latest").timeS() + 2 * DAY_S;
        Order mint = new Order(Order.Action.MINT_LEASE, 7, address, Abi.hex(startS), 24, startS + DAY_S, startS, "");
        alice.transact(
                portal.address(), mint.call(Map.of(address, alice.wallet().sign(mint.digest(portal)))));
        leases = Abi.address(portal.word(one.node(), "latest", "leases()"));
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    @Test
    void bothPartiesAreKilledAndTheSwapCompletes() throws IOException {
        assertThat(refusal("alice", offer + " --time-lock 2h")).contains("too close");
        assertThat(refusal("alice", offer.replace("150.50", "150,50"))).contains("an asset must be");
        try (Running alice = Launcher.start(line("alice", offer + " --yes"))) {
            await(alice, () -> hours("alice") == 0);
            alice.kill();
            assertThat(alice.errors()).anyMatch(text -> text.contains("you can lose both"));
        }
        String json = Files.readString(file);
        for (String damaged : List.of("", "null", "{}", json.substring(0, 200), json.replace("deadline_s", "end"))) {
            Files.writeString(file, damaged);
            assertThat(refusal("bob", accept)).contains("is not a swap's offer");
        }
        Files.writeString(file, json.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        try (Running bob = Launcher.start(line("bob", accept + " --yes"))) {
            await(bob, () -> micros("bob") == 0);
            bob.kill();
        }

        assertThat(finish("alice", offer)).contains("The swap is complete");
        assertThat(finish("gas", "follow --for taker --json")).contains("\"swapped\"");
        assertThat(List.of(micros("alice"), hours("bob"))).containsExactly(150_500_000L, 24L);
        finish("bob", accept);
        assertThat(view(one, leases, "hoursLeft(uint256)", 7)).isZero();
    }

    private String[] line(String name, String command) {
        return "bridge swap %s %s --key %s --rpc 1=%s --rpc 8453=%s --every 500ms"
                .formatted(command, file, folder.resolve(name), one.url(), two.url())
                .split(" ");
    }

    private String refusal(String name, String command) {
        Calx.Result result = Calx.run((Object[]) line(name, command));
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }

    private String finish(String name, String command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        var exit = Calx.start(output, output, (Object[]) line(name, command)).exit();
        mineUntil(exit::isDone);
        assertThat(exit.join()).as("%s", output).isZero();
        return output.toString(StandardCharsets.UTF_8);
    }

    private void await(Running process, BooleanSupplier condition) {
        mineUntil(() -> !process.isAlive() || condition.getAsBoolean());
        assertThat(process.isAlive()).as("%s", process.errors()).isTrue();
    }

    private void mineUntil(BooleanSupplier condition) {
        Poll.slowlyUntil("the swap's next step", () -> {
            one.mine(1);
            two.mine(1);
            return condition.getAsBoolean();
        });
    }

    private Wallet wallet(String name) {
        return Wallet.open(folder.resolve(name));
    }

    private long hours(String name) {
        return view(one, leases, "balanceOf(address,uint256)", wallet(name).address(), 7);
    }

    private long micros(String name) {
        return view(two, dollar, "balanceOf(address)", wallet(name).address());
    }

    private static long view(Anvil chain, String contract, String signature, Object... arguments) {
        return Abi.view(chain.node(), contract, Abi.call(signature, arguments), "latest", 1)
                .getFirst()
                .longValueExact();
    }
}
