package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.TREASURY;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.internal.swap.Asset;
import org.calx.bridge.internal.swap.LockContract;
import org.calx.bridge.internal.swap.Offer;
import org.calx.bridge.internal.swap.Outcome;
import org.calx.bridge.internal.swap.Role;
import org.calx.bridge.internal.swap.Trader;
import org.calx.bridge.internal.swap.Watcher;
import org.calx.bridge.tool.Anvil;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Alice has a lease of 80 GPU-hours as tokens on the first chain, and Bob has dollars on the second. */
abstract class SwapTestBase {
    static final long HOUR_S = 3_600;
    static final long PRICE = 150;
    static final long GWEI = 1_000_000_000;

    @TempDir
    Path folder;

    TwoChains chains;
    BridgedVenue world;
    String leases;
    String leaseLocks;
    String tokenLocks;
    long leaseId;
    long tokenId;
    Asset lease;
    Asset payment;
    Path file;

    /** Who makes the offer. */
    int maker = ALICE;

    /** Stands between new watchers and the second chain. */
    UnaryOperator<Node> secondNode = UnaryOperator.identity();

    final List<String> shown = new ArrayList<>();

    @BeforeEach
    void open() throws IOException {
        chains = new TwoChains(folder);
        world = chains.world;
        world.startGrid();
        world.configure("leases = true");
        leases = world.info().at("/contracts/leases").asString();
        leaseLocks = LockContract.LEASES.deploy(world.alice);
        tokenLocks = LockContract.TOKENS.deploy(chains.second.as(world.alice));
        payment = Asset.parse("token:8453:" + chains.second.dollar() + ":" + PRICE);
        newLease();
    }

    @AfterEach
    void close() {
        try {
            world.audit();
        } finally {
            chains.close();
        }
    }

    /** Mints a lease that runs for ten hours from 30 hours ahead, and names a new file for its offer. */
    void newLease() {
        String request = "after " + leaseId;
        Map<String, Object> terms = Map.of(
                "request_id", request, "model", "H100", "gpus", 8, "hours", 10, "start_s", world.nowS + 30 * HOUR_S);
        leaseId = world.as(ALICE)
                .call("private/grid.rent", terms, JsonNode.class)
                .path("lease_id")
                .asLong();
        world.work();
        transferLease(ALICE, TREASURY, wallet(ALICE).address());
        tokenId = world.lastTransfer(ALICE).path("transfer_id").asLong();
        lease = Asset.parse("lease:31337:" + leases + ":" + tokenId);
        file = folder.resolve(tokenId + ".json");
        finalise();
    }

    void transferLease(int from, int to, String reference) {
        world.call(
                from,
                "grid.transfer_lease",
                "request_id",
                "move " + leaseId,
                "lease_id",
                leaseId,
                "to_account",
                to,
                "reference",
                reference);
        world.work();
        world.settle();
    }

    Wallet wallet(int account) {
        return (account == ALICE ? world.alice : world.bob).wallet();
    }

    int account(Role role) {
        return role == Role.MAKER ? maker : ALICE + BOB - maker;
    }

    Trader trader(int account, Wallet wallet) {
        Node second = chains.second.node();
        Map<Long, Node> nodes = Map.of(
                chains.first.id(),
                Mining.untilMined(world.chain, world.chain),
                chains.second.id(),
                secondNode.apply(Mining.untilMined(second, second)));
        return new Trader(
                wallet,
                nodes,
                gateway(account),
                folder.resolve(wallet.address()),
                () -> Instant.ofEpochSecond(world.nowS),
                Duration.ofHours(1),
                200 * GWEI);
    }

    private Rpc gateway(int account) {
        return (method, params) -> {
            try {
                return switch (method) {
                    case "public/get_time" -> ApiJson.MAPPER.valueToTree(world.nowS * 1_000);
                    case "private/get_account_summaries" -> ApiJson.MAPPER.valueToTree(Map.of("id", account));
                    default -> world.as(account).call(method, params);
                };
            } catch (ApiException e) {
                throw new RpcException(e.error().message(), e.reason());
            }
        };
    }

    Offer.Leg leg(Role role, long hours) {
        int from = account(role);
        int to = ALICE + BOB - from;
        Asset asset = from == ALICE ? lease : payment;
        long deadlineS = world.nowS + hours * HOUR_S;
        return asset.kind() == Asset.Kind.CASH
                ? new Offer.Leg(asset, "", Integer.toString(from), Integer.toString(to), deadlineS)
                : new Offer.Leg(
                        asset,
                        from == ALICE ? leaseLocks : tokenLocks,
                        wallet(from).address(),
                        wallet(to).address(),
                        deadlineS);
    }

    /** Starts a party's process, which knows only its files. */
    Watcher start(Role role) {
        return role == Role.MAKER ? offer(24, 12) : accept(Offer.read(file));
    }

    Watcher offer(long makerHours, long takerHours) {
        return trader(maker, wallet(maker))
                .offer(file, leg(Role.MAKER, makerHours), leg(Role.TAKER, takerHours), shown::add);
    }

    Watcher accept(Offer offer) {
        int taker = account(Role.TAKER);
        return trader(taker, wallet(taker))
                .accept(offer, leg(Role.TAKER, 1).asset(), leg(Role.MAKER, 1).asset(), shown::add);
    }

    /** Starts a second process for a party, with a key and a folder of its own. */
    Watcher follower(Role role) {
        Wallet wallet = BridgedVenue.wallet("follower of " + role);
        chains.sides().forEach(side -> side.anvil().fund(wallet));
        return trader(account(role), wallet).follow(Offer.read(file), role);
    }

    /** Runs two rounds, since a token's lock needs an approval first, each in a new process. Returns the last notes. */
    String act(Role role) {
        start(role).round();
        Watcher restarted = start(role);
        restarted.round();
        world.work();
        return String.join("; ", restarted.notes());
    }

    /** Runs the first of the four steps to finality: the maker locks, the taker locks, the maker claims, the taker claims. */
    void steps(int count) {
        start(Role.MAKER);
        for (int step = 0; step < count; step++) {
            act(Role.values()[step % 2]);
            finalise();
        }
    }

    void finalise() {
        chains.second.anvil().mine(Anvil.FINALITY_BLOCKS);
        world.finalise();
    }

    void pass(long hours) {
        chains.pass(Duration.ofHours(hours));
        finalise();
    }

    /** Watches to the end, while time passes up to both deadlines if needed. */
    Outcome finish(Watcher watcher) {
        for (int round = 1; round <= 12; round++) {
            Optional<Outcome> outcome = watcher.round();
            if (outcome.isPresent()) {
                return outcome.get();
            }
            pass(round % 4 == 0 ? 13 : 0);
        }
        throw new AssertionError(watcher.notes());
    }

    long hours(int account) {
        return world.view(leases, "balanceOf(address,uint256)", wallet(account).address(), tokenId)
                .longValue();
    }

    long dollarsGained(int account) {
        return chains.second.dollars(wallet(account).address(), "latest") - BridgedVenue.FUNDS;
    }

    void assertBothEnd(Outcome expected) {
        assertThat(finish(start(expected == Outcome.SWAPPED ? Role.MAKER : Role.TAKER)))
                .isEqualTo(expected);
        assertThat(finish(start(expected == Outcome.SWAPPED ? Role.TAKER : Role.MAKER)))
                .isEqualTo(expected);
        assertThat(List.of(hours(ALICE), hours(BOB), dollarsGained(ALICE), dollarsGained(BOB)))
                .isEqualTo(expected == Outcome.SWAPPED ? List.of(0L, 80L, PRICE, -PRICE) : List.of(80L, 0L, 0L, 0L));
    }
}
