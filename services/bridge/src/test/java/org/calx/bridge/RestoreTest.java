package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.DOLLAR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.bridge.api.Shapes.UnsignedOrder;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Order;
import org.calx.bridge.chain.Order.Action;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Cosigner;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.GapKind;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** A store that lacks orders which the portal has executed. */
@Tag("long")
class RestoreTest extends BridgeTestBase {
    private static final int DAY = (int) LocalDate.of(2027, 1, 13).toEpochDay();
    private static final String TRANSACTION = "eth_getTransactionByBlockNumberAndIndex";

    @Test
    void theBridgeGoesOnAfterLostRoundsAndAnchorsOnceANodeProvesThem() throws IOException {
        world.configure("feeds = [H100], anchor-interval = 1h");
        world.deposit(world.alice, ALICE, 500);
        world.finalise();
        world.stop();
        Files.copy(folder.resolve("bridge.db"), folder.resolve("backup.db"));
        world.restart();
        publish(DAY, 9);

        world.stop();
        Files.copy(folder.resolve("backup.db"), folder.resolve("bridge.db"), StandardCopyOption.REPLACE_EXISTING);
        Node pruned = (method, params) ->
                TRANSACTION.equals(method) ? NullNode.getInstance() : world.chain.call(method, params);
        Node lying = (method, params) -> {
            JsonNode answer = world.chain.call(method, params);
            return TRANSACTION.equals(method)
                    ? ((ObjectNode) answer)
                            .put("input", answer.path("input").asString().replace(Abi.encode(DAY), Abi.encode(DAY + 1)))
                    : answer;
        };
        world.nodes = List.of(pruned, lying);
        restore();
        assertThat(health()).isEqualTo("starting");
        assertThat(world.problems()).singleElement().asString().contains("restored");

        world.nodes = List.of(pruned, lying, world.chain);
        world.restart();
        world.settle();
        assertThat(health()).isEqualTo("running");
        assertThat(Cosigner.unsigned(world.as(0))).isEmpty();
        world.withdraw(ALICE, world.bob, 100);
        publish(DAY + 1, 12);
        assertThat(List.of(world.gain(ALICE), world.gain(world.bob))).containsExactly(400.0, 100.0);
        assertThat(world.view(contract("feeds/H100"), "latestRound()")).isEqualTo(DAY + 1);
        assertThat(world.view(world.portal.address(), "anchoredSize()")).isEqualTo(12);
        assertThat(world.problems()).isEmpty();

        world.pass(Duration.ofDays(1));
        execute(anchor(100, 20));
        assertThat(world.info().path("halted").asString()).contains("order 100", "has not issued");
    }

    @Test
    void ordersWhoseIdsLateAnchorsUseAreSettledOnceAndALostPaymentIsAnItem() {
        world.deposit(world.alice, ALICE, 5_000);
        world.finalise();
        restore();
        long withdrawal = world.withdraw(ALICE, world.bob, 3_001);
        world.deposit(world.alice, 999, 70);
        world.settle();
        Order refund = Cosigner.unsigned(world.as(0)).getLast().order();
        sign(refund, 2);
        assertThat(world.heldMicros(ALICE)).isEqualTo(3_001 * DOLLAR);

        execute(anchor(withdrawal, 5));
        execute(anchor(refund.id(), 6));
        assertThat(lastState(ALICE)).isEqualTo("returned");
        assertThat(world.heldMicros(ALICE)).isZero();
        assertThat(Cosigner.unsigned(world.as(0))).singleElement().satisfies(again -> {
            assertThat(again.missing()).isEqualTo(2);
            sign(again.order(), 2);
            sign(again.order(), 3);
        });
        world.settle();
        assertThat(List.of(world.gain(ALICE), world.gain(world.alice), world.gain(world.bob)))
                .containsExactly(5_000.0, -5_000.0, 0.0);
        assertThat(health()).isEqualTo("running");

        execute(new Order(
                Action.WITHDRAW, 100, world.bob.wallet().address(), "0x0", DOLLAR, 0, world.nowS + 3_600, ""));
        assertThat(world.call(0, "bridge.get_open_items").toString()).contains("transfer 100", "paid out 1.00");
        assertThatThrownBy(() -> world.withdraw(ALICE, world.alice, 100)).hasMessageContaining("must first book");
        world.withdraw(BridgedVenue.BOB, world.alice, 100);
        world.settle();
        assertThat(world.gain(world.alice)).isEqualTo(-4_900);
    }

    @Test
    void aLostPayoutIsPaidByItsAccountOnceItIsBooked() {
        world.deposit(world.alice, ALICE, 500);
        world.finalise();
        restore();
        execute(new Order(
                Action.WITHDRAW, 100, world.bob.wallet().address(), "0x0", 30 * DOLLAR, 0, world.nowS + 3_600, ""));

        book("paid out 30.00");

        assertThat(List.of(world.gain(ALICE), world.gain(world.bob))).containsExactly(470.0, 30.0);
        JsonNode supply = world.as(0).call("public/bridge.get_supply", Map.of(), JsonNode.class);
        assertThat(supply.get("settled").asInt()).isEqualTo(470);
        assertThat(world.heldMicros(ALICE)).isZero();
    }

    @Test
    void aLostMintIsBookedAndItsBuyerRedeemsIt() throws IOException {
        world.startGrid();
        world.configure("leases = true");
        world.stop();
        Files.copy(folder.resolve("bridge.db"), folder.resolve("backup.db"));
        world.restart();
        long token = tokeniseLease(world.alice.wallet().address());
        world.settle();
        sell(token, 80);
        world.stop();
        Files.copy(folder.resolve("backup.db"), folder.resolve("bridge.db"), StandardCopyOption.REPLACE_EXISTING);
        restore();

        book("minted a token for lease 1");
        world.bob.send(world.portal.address(), "redeemLease(uint64,uint32)", token, BridgedVenue.BOB);
        world.finalise();

        assertThat(received(BridgedVenue.BOB)).hasSize(1);
    }

    @Test
    void aLostRefundIsNotIssuedAgain() throws IOException {
        world.stop();
        Files.copy(folder.resolve("bridge.db"), folder.resolve("backup.db"));
        world.restart();
        world.deposit(world.alice, 999, 70);
        world.settle();
        Order refund = Cosigner.unsigned(world.as(0)).getLast().order();
        sign(refund, 2);
        sign(refund, 3);
        world.settle();
        world.pass(Duration.ofMinutes(1));
        world.stop();
        Files.copy(folder.resolve("backup.db"), folder.resolve("bridge.db"), StandardCopyOption.REPLACE_EXISTING);
        restore();

        assertThat(health()).isEqualTo("running");
        assertThat(Cosigner.unsigned(world.as(0))).isEmpty();
        assertThat(world.gain(world.alice)).isZero();
    }

    @Test
    void aRefundThatOnlyItsChainRemembersIsNotSentAgain() {
        world.nodes = List.of();
        world.restart();
        world.deposit(world.alice, 999, 70);
        execute(new Order(
                Action.WITHDRAW, 100, world.alice.wallet().address(), "0x0", 70 * DOLLAR, 0, world.nowS + 3_600, ""));
        world.nodes = List.of(world.chain);
        restore();

        assertThat(health()).isEqualTo("running");
        assertThat(Cosigner.unsigned(world.as(0))).isEmpty();
    }

    /** The portal executes each order once, so the signatures from the lost time can pay no second refund. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostRefundThatIsNotMinedKeepsItsOrder(boolean isDepositLost) throws IOException {
        world.done(world.operator.recordLoss(GapKind.RESTORE, 1));
        world.work();
        int newcomer = world.books.venue().lastSkippedAccountId() + 1;
        world.done(world.operator.openAccount(newcomer, "newcomer"));
        world.deposit(world.alice, newcomer, 70);
        if (!isDepositLost) {
            world.settle();
        }
        world.stop();
        Files.copy(folder.resolve("bridge.db"), folder.resolve("backup.db"));
        world.restart();
        world.settle();
        long item = world.call(0, "bridge.get_open_items").at("/0/item_id").asLong();
        world.call(0, "bridge.decide_open_item", "item_id", item, "decision", "reverse");
        world.deposit(world.alice, 999, 70);
        world.settle();
        List<Order> refunds = unsignedOrders();
        world.pass(Duration.ofMinutes(1));
        world.stop();
        Files.copy(folder.resolve("backup.db"), folder.resolve("bridge.db"), StandardCopyOption.REPLACE_EXISTING);
        restore();

        assertThat(unsignedOrders()).hasSize(2).isEqualTo(refunds);
        assertThat(world.call(0, "bridge.get_open_items")).isEmpty();
        refunds.forEach(this::execute);
        assertThat(health()).isEqualTo("running");
        assertThat(unsignedOrders()).isEmpty();
        assertThat(world.gain(world.alice)).isZero();
    }

    private List<Order> unsignedOrders() {
        return Cosigner.unsigned(world.as(0)).stream().map(UnsignedOrder::order).toList();
    }

    @Test
    void theAssetOfALostRevocationWaitsForItsItem() throws IOException {
        world.startGrid();
        world.configure("leases = true");
        long token = tokeniseLease(world.alice.wallet().address());
        world.settle();
        restore();
        execute(new Order(Action.REVOKE, 100, Abi.ZERO, Abi.hex(token), 0, 0, world.nowS + 3_600, ""));
        world.settle();
        assertThat(lastState(ALICE)).isEqualTo("returning");

        book("revoked its token");
        assertThat(lastState(ALICE)).isEqualTo("returned");
    }

    @Test
    void anAccountThatWasOpenedAfterALossGetsNoStrangersDeposit() {
        world.done(world.operator.recordLoss(GapKind.RESTORE, 1));
        world.work();
        int newcomer = world.books.venue().lastSkippedAccountId() + 1;
        world.done(world.operator.openAccount(newcomer, "newcomer"));
        world.work();
        world.call(
                newcomer,
                "bridge.add_destination",
                "destination",
                world.bob.wallet().address());
        world.deposit(world.alice, newcomer, 70);
        world.deposit(world.alice, newcomer, 500);
        world.deposit(world.bob, newcomer, 30);
        world.settle();

        long first = world.call(0, "bridge.get_open_items").at("/0/item_id").asLong();
        world.call(0, "bridge.decide_open_item", "item_id", first, "decision", "reverse");
        Order refund = Cosigner.unsigned(world.as(0)).getLast().order();
        sign(refund, 2);
        sign(refund, 3);
        book("brings 500.00");

        assertThat(List.of(world.gain(ALICE), world.gain(world.alice))).containsExactly(500.0, -500.0);
        assertThat(world.books.accounts().get(newcomer).balanceMicros(Currency.USD))
                .isEqualTo(30 * DOLLAR);
    }

    @Test
    void aLostCreditIsRecognisedByItsMessageAlsoInAnotherAccount() throws IOException {
        world.done(world.operator.recordLoss(GapKind.RESTORE, 1));
        world.work();
        int newcomer = world.books.venue().lastSkippedAccountId() + 1;
        world.done(world.operator.openAccount(newcomer, "newcomer"));
        world.stop();
        Files.copy(folder.resolve("bridge.db"), folder.resolve("backup.db"));
        world.restart();
        world.deposit(world.alice, newcomer, 500);
        world.settle();
        book("brings 500.00");
        world.stop();
        Files.copy(folder.resolve("backup.db"), folder.resolve("bridge.db"), StandardCopyOption.REPLACE_EXISTING);
        world.restart();

        world.deposit(world.alice, ALICE, 500);
        world.settle();

        assertThat(world.gain(ALICE)).isEqualTo(1_000);
        assertThat(world.call(0, "bridge.get_open_items")).hasSize(1);
    }

    private void book(String description) {
        JsonNode item = world.call(0, "bridge.get_open_items").path(0);
        assertThat(item.toString()).contains(description);
        assertThat(health()).isEqualTo("running");
        world.call(
                0,
                "bridge.decide_open_item",
                "item_id",
                item.get("item_id").asLong(),
                "decision",
                "book",
                "account_id",
                ALICE);
        world.work();

        world.settle();
        assertThat(health()).isEqualTo("running");
        assertThat(world.call(0, "bridge.get_open_items")).isEmpty();
    }

    @Test
    void anUnknownAnchorHaltsAStoreThatWasNeverRestored() {
        execute(anchor(1, 5));
        assertThat(world.info().path("halted").asString()).contains("order 1", "has not issued");
    }

    private void restore() {
        world.stop();
        try (Store store = Store.sqlite(folder.resolve("bridge.db"))) {
            store.transact(sql -> {
                new BridgeProvider().afterLoss(sql);
                return null;
            });
        }
        world.restart();
        world.settle();
    }

    /** Lets the bridge execute a round and an anchor. */
    private void publish(int day, int logSize) {
        String root = Base64.getEncoder().encodeToString(Hash.sha256(new byte[logSize]));
        world.otherServices = (_, _) -> ApiJson.MAPPER.valueToTree(
                Map.of("checkpoint", "calx/audit\n" + logSize + "\n" + root + "\n\n— calx/audit AAAA\n"));
        world.done(world.operator.publishFixing(new Fixing(1, day, 2_810_000, 5, FixingStatus.FINAL)));
        world.pass(Duration.ofHours(1));
        Cosigner.unsigned(world.as(0)).forEach(round -> sign(round.order(), 2));
        world.settle();
        world.settle();
    }

    private void sign(Order order, int signer) {
        String signature = BridgedVenue.SIGNERS.get(signer).sign(order.digest(world.portal));
        world.as(0)
                .call(
                        "public/bridge.add_signature",
                        Map.of("order_id", order.id(), "signature", signature),
                        JsonNode.class);
    }

    private Order anchor(long id, long logSize) {
        return new Order(Action.ANCHOR, id, Abi.ZERO, Hash.sha3String("root"), logSize, 0, world.nowS + 3_600, "");
    }

    /** Executes an order without the bridge, and lets it become final. */
    private void execute(Order order) {
        Map<String, String> signatures = BridgedVenue.SIGNERS.stream()
                .collect(Collectors.toMap(Wallet::address, signer -> signer.sign(order.digest(world.portal))));
        world.bob.transact(world.portal.address(), order.call(signatures));
        world.finalise();
    }
}
