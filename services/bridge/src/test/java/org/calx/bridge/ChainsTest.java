package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.DOLLAR;
import static org.calx.bridge.BridgedVenue.FUNDS;
import static org.calx.bridge.BridgedVenue.SELLER;
import static org.calx.bridge.BridgedVenue.SIGNERS;
import static org.calx.bridge.BridgedVenue.TREASURY;
import static org.calx.bridge.TwoChains.SECOND_ID;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.calx.bridge.TwoChains.Side;
import org.calx.bridge.api.Shapes.Health;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Supply;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Cosigner;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.service.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Utf8String;
import tools.jackson.databind.JsonNode;

/** One bridge on two chains. */
class ChainsTest {
    @TempDir
    Path folder;

    private TwoChains chains;
    private BridgedVenue world;
    private Side first;
    private Side second;

    @BeforeEach
    void open() throws IOException {
        chains = new TwoChains(folder);
        world = chains.world;
        first = chains.first;
        second = chains.second;
    }

    @AfterEach
    void close() {
        try {
            world.audit();
        } finally {
            chains.close();
        }
    }

    private void fillVaults(String config) throws IOException {
        chains.configure(config);
        first.deposit(world.alice, ALICE, 4_000);
        second.deposit(world.alice, TREASURY, 2_000);
        chains.settle();
    }

    private long bobsGain(Side side) {
        return side.dollars(world.bob.wallet().address(), "latest") - FUNDS;
    }

    private List<Health> health() {
        return chains.supply().chains().stream().map(Supply.Chain::health).toList();
    }

    private static String signedCall(Order order, Portal portal) {
        return order.call(SIGNERS.stream()
                .collect(Collectors.toMap(Wallet::address, signer -> signer.sign(order.digest(portal)))));
    }

    @Test
    void cashCrossesWithinEachVaultAndOneDailyLimitAndNoSignatureCrosses() throws IOException {
        fillVaults("");
        assertThat(second.portal().address()).isEqualTo(first.portal().address());
        assertThatThrownBy(() -> chains.withdraw(ALICE, second, world.bob, 2_001))
                .hasMessageContaining("at most 2000.00 on chain 8453; these chains can pay it: [31337]");
        String bob = world.bob.wallet().address();
        assertThatThrownBy(() -> world.call(ALICE, "bridge.withdraw", "request_id", "r", "address", bob, "amount", 10))
                .hasMessageContaining("on chain 31337 is no destination");

        chains.withdraw(ALICE, first, world.bob, 2_500);
        long id = chains.withdraw(ALICE, second, world.bob, 600)
                .path("transfer_id")
                .asLong();
        chains.settle();
        assertThat(List.of(bobsGain(first), bobsGain(second))).containsExactly(2_500L, 0L);

        Order order = Cosigner.unsigned(world.as(0), Optional.of(SECOND_ID))
                .getFirst()
                .order();
        assertThatThrownBy(() -> world.cosigner(2).approve(id, bob, BigDecimal.valueOf(600)))
                .hasMessageContaining("no payment " + id + " waits for signatures on chain 31337");
        assertThatThrownBy(() -> world.bob.transact(first.portal().address(), signedCall(order, second.portal())))
                .isInstanceOf(ChainException.class);
        SIGNERS.subList(2, 4).forEach(signer -> new Cosigner(world.as(0), second.portal(), signer)
                .approve(id, bob, BigDecimal.valueOf(600)));
        chains.settle();

        assertThat(List.of(bobsGain(first), bobsGain(second))).containsExactly(2_500L, 600L);
        assertThat(List.of(world.gain(ALICE), world.gain(TREASURY))).containsExactly(900.0, -900.0);
        assertThat(chains.supply().balanced()).isTrue();
        assertThat(chains.supply().chains())
                .extracting(chain -> chain.settled().intValueExact())
                .containsExactly(1_500, 1_400);
    }

    @Test
    void aDepositAboveAChainsLimitIsNotCreditedAndGoesBack() throws IOException {
        fillVaults("chains.8453.max-vault = 2500");
        for (long dollars : new long[] {300, 201, 200}) {
            second.deposit(world.bob, BOB, dollars);
        }
        second.deposit(world.alice, TREASURY, 50);
        chains.settle();
        assertThat(List.of(world.gain(ALICE), world.gain(BOB))).containsExactly(4_000.0, 500.0);
        assertThat(chains.supply().chains())
                .extracting(chain -> chain.room().map(BigDecimal::intValueExact))
                .containsExactly(Optional.empty(), Optional.of(0));
        long refund = Cosigner.unsigned(world.as(0), Optional.of(SECOND_ID))
                .getFirst()
                .order()
                .id();
        assertThat(world.call(BOB, "bridge.get_transfers").at("/1/note").asString())
                .contains("room of 200.00", "order " + refund);
        assertThat(chains.supply().balanced()).isTrue();

        SIGNERS.subList(2, 4).forEach(signer -> new Cosigner(world.as(0), second.portal(), signer)
                .approve(refund, world.bob.wallet().address(), BigDecimal.valueOf(201)));
        chains.settle();
        assertThat(bobsGain(second)).isEqualTo(-500);
        assertThat(chains.supply().balanced()).isTrue();
    }

    @Test
    @Tag("long")
    void onlyASignerPausesAndOnlyThePortalThatItNames() {
        Transactor signer = second.anvil().fund(SIGNERS.getLast());
        Portal nowhere = new Portal(SECOND_ID, signer.wallet().address());
        assertThatThrownBy(() -> signer.pause(first.portal())).hasMessageContaining("serves chain 8453");
        assertThatThrownBy(() -> signer.pause(nowhere)).hasMessageContaining("no portal");
        assertThatThrownBy(() -> second.as(world.bob).pause(second.portal())).hasMessageContaining("not a signer");
        second.deposit(world.bob, BOB, 1);
        signer.pause(second.portal());
        assertThatThrownBy(() -> second.deposit(world.bob, BOB, 1)).isInstanceOf(ChainException.class);
    }

    @Test
    @Tag("long")
    void oneChainStallsOrHaltsWhileTheOtherGoesOn() throws IOException {
        fillVaults("stall-after = 30m");
        chains.isSecondDown = true;
        chains.pass(Duration.ofHours(1));
        chains.withdraw(ALICE, first, world.bob, 10);
        chains.settle();
        assertThat(health()).containsExactly(Health.RUNNING, Health.STALLED);
        assertThat(world.problems()).singleElement().asString().startsWith("chain 8453: no new finalised block");
        assertThat(chains.supply().balanced()).isFalse();

        chains.isSecondDown = false;
        chains.settle();
        world.call(0, "bridge.halt", "reason", "the peg", "chain_id", first.id());
        assertThatThrownBy(() -> chains.withdraw(ALICE, first, world.bob, 10)).hasMessageContaining("halted on chain");
        chains.withdraw(ALICE, second, world.bob, 20);
        chains.settle();
        assertThat(List.of(bobsGain(first), bobsGain(second))).containsExactly(10L, 20L);

        world.call(0, "bridge.halt", "reason", "everything");
        assertThat(health()).containsOnly(Health.HALTED);
        assertThatThrownBy(() -> world.call(0, "bridge.resume", "chain_id", SECOND_ID))
                .hasMessageContaining("all chains");
        world.call(0, "bridge.resume");
        assertThat(health()).containsExactly(Health.HALTED, Health.RUNNING);
        assertThatThrownBy(() -> world.call(0, "bridge.resume")).hasMessageContaining("chain_id: [31337]");
        world.call(0, "bridge.resume", "chain_id", first.id());
        chains.settle();
        assertThat(chains.supply().balanced()).isTrue();
    }

    @Test
    @Tag("long")
    void anOrderOfOneChainThatIsExecutedOnAnotherHaltsBoth() throws IOException {
        fillVaults("");
        chains.withdraw(ALICE, first, world.bob, 10);
        chains.withdraw(ALICE, first, world.bob, 2_990);
        chains.withdraw(ALICE, first, world.bob, 100);
        chains.settle();
        Order order = Cosigner.unsigned(world.as(0)).getFirst().order();
        second.as(world.bob).transact(second.portal().address(), signedCall(order, second.portal()));
        chains.settle();
        assertThat(health()).containsOnly(Health.HALTED);
        assertThat(world.heldMicros(ALICE)).isEqualTo(100 * DOLLAR);
    }

    @Test
    @Tag("long")
    void aRemovedChainIsReportedAndGoesOnWhenItIsBack() throws IOException {
        fillVaults("");
        chains.isSecondDown = true;
        chains.withdraw(ALICE, second, world.bob, 100);
        world.configure("");
        assertThat(world.problems()).singleElement().asString().startsWith("chain 8453 still has");
        assertThat(world.lastTransfer(ALICE).path("note").asString()).contains("chain 8453");
        assertThat(health()).containsExactly(Health.RUNNING, Health.HALTED);

        chains.isSecondDown = false;
        chains.configure("");
        chains.withdraw(BOB, second, world.bob, 1_900);
        chains.settle();
        assertThat(List.of(bobsGain(first), bobsGain(second))).containsExactly(0L, 2_000L);
        world.configure("");
        assertThat(world.problems()).isEmpty();
        assertThat(health()).containsExactly(Health.RUNNING);
    }

    @Test
    @Tag("long")
    void afterARestoreNothingLeavesUntilEveryChainIsRead() throws IOException {
        fillVaults("");
        world.stop();
        try (Store store = Store.sqlite(folder.resolve("bridge.db"))) {
            store.transact(sql -> {
                new BridgeProvider().afterLoss(sql);
                return null;
            });
        }
        chains.isSecondDown = true;
        world.restart();
        chains.settle();
        assertThatThrownBy(() -> chains.withdraw(ALICE, first, world.bob, 10)).hasMessageContaining("starting");
        assertThat(world.problems()).singleElement().asString().contains("restored", "[8453]");
        chains.isSecondDown = false;
        chains.settle();
        assertThat(health()).containsOnly(Health.RUNNING);
    }

    @Test
    @Tag("long")
    void aTitleGetsNoSecondTokenWhileItsFirstIsBeingRevoked() throws IOException {
        long title = chains.registerTitle();
        chains.configure("titles = true");
        String bob = world.bob.wallet().address();
        chains.transferTitle(SELLER, title, TREASURY, "5:" + bob);
        chains.settle();
        assertThat(world.lastTransfer(SELLER).path("note").asString()).contains("does not serve chain 5");

        chains.transferTitle(SELLER, title, TREASURY, SECOND_ID + ":" + bob);
        chains.settle();
        assertThat(chains.supply().assets()).containsExactly(new Supply.Assets(Kind.TITLE, 1, 1, 0));
        chains.transferTitle(TREASURY, title, SELLER, "by hand");
        world.work();
        chains.isSecondDown = true;
        assertThat(chains.supply().balanced()).isFalse();
        chains.transferTitle(SELLER, title, TREASURY, bob);
        chains.settle();
        assertThat(world.lastTransfer(SELLER).path("note").asString()).contains("not revoked yet");

        chains.isSecondDown = false;
        chains.settle();
        chains.transferTitle(SELLER, title, TREASURY, bob);
        chains.settle();
        assertThat(List.of(first.titles(world.bob, "latest"), second.titles(world.bob, "latest")))
                .containsExactly(1L, 0L);
    }

    @Test
    @Tag("long")
    void aLeaseCrossesThroughCrashesAndIsRedeemedOnceOnItsOwnChain() throws IOException {
        world.startGrid();
        chains.configure("leases = true");
        world.crashes.enabled = true;
        long lease = world.call(
                        ALICE,
                        "grid.rent",
                        "request_id",
                        "r",
                        "model",
                        "H100",
                        "gpus",
                        8,
                        "hours",
                        10,
                        "start_s",
                        world.nowS + 86_400)
                .path("lease_id")
                .asLong();
        world.work();
        for (Side side : List.of(second, first)) {
            String reference = side.id() + ":" + world.bob.wallet().address();
            world.call(
                    ALICE,
                    "grid.transfer_lease",
                    "request_id",
                    "t" + side.id(),
                    "lease_id",
                    lease,
                    "to_account",
                    TREASURY,
                    "reference",
                    reference);
            chains.settle();
            long token = world.lastTransfer(ALICE).path("transfer_id").asLong();
            Consumer<Side> redeem =
                    on -> on.as(world.bob).send(on.portal().address(), "redeemLease(uint64,uint32)", token, ALICE);
            assertThatThrownBy(() -> redeem.accept(side == first ? second : first))
                    .isInstanceOf(ChainException.class);
            redeem.accept(side);
            chains.settle();
            assertThatThrownBy(() -> redeem.accept(side)).isInstanceOf(ChainException.class);
            assertThat(world.call(ALICE, "grid.get_received_leases")).hasSize(1);
        }
    }

    @Test
    @Tag("long")
    void eachChainGetsItsOwnRoundOfAFixing() throws IOException {
        chains.configure("feeds = [H100]");
        int day = (int) LocalDate.of(2027, 1, 14).toEpochDay();
        world.done(world.operator.publishFixing(new Fixing(1, day, 2_810_000, 5, FixingStatus.FINAL)));
        world.work();
        for (Side side : chains.sides()) {
            Order round = Cosigner.unsigned(world.as(0), Optional.of(side.id()))
                    .getFirst()
                    .order();
            Map<String, Object> signature =
                    Map.of("order_id", round.id(), "signature", SIGNERS.get(2).sign(round.digest(side.portal())));
            world.as(0).call("public/bridge.add_signature", signature, JsonNode.class);
        }
        chains.settle();
        for (Side side : chains.sides()) {
            String feed =
                    Abi.address(side.portal().word(side.node(), "latest", "feeds(string)", new Utf8String("H100")));
            assertThat(Abi.view(side.node(), feed, Abi.call("latestAnswer()"), "latest", 1))
                    .containsExactly(BigInteger.valueOf(281_000_000));
        }
    }

    @Test
    @Tag("long")
    void wrongSectionsAreNamed() {
        Map.of(
                        "chains.base {}", "by its id",
                        "chains.31337 {}", "is the default chain",
                        "chains.10.rpc = []", "needs its own portal",
                        "chains.8453.account = 1", "is not a key")
                .forEach((text, message) ->
                        assertThatThrownBy(() -> chains.configure(text)).hasMessageContaining(message));
    }
}
