package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.DOLLAR;
import static org.calx.bridge.BridgedVenue.TREASURY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Every kind of transfer, with a bridge that dies after each thing that it stores, sends or hands over. */
class StoryTest extends BridgeTestBase {
    private static final String SECRET = "0x" + "00".repeat(32);

    /** What {@code head -c 32 /dev/zero | sha256sum} prints. */
    private static final String HASHLOCK = "0x66687aadf862bd776c8fc18b8e9f8e20089714856ee233b3902a591d0d5f2925";

    @Test
    void everythingHappensOnceThroughACrashAtEveryStep() throws IOException {
        world.startGrid();
        world.configure("leases = true");
        world.crashes.enabled = true;
        payments();
        lease();
        swap();
        assertThat(world.crashes.count).isGreaterThan(20);
        assertThat(health()).isEqualTo("running");
        assertThat(List.of(ALICE, BOB, TREASURY)).allMatch(account -> world.heldMicros(account) == 0);
    }

    private void payments() {
        world.deposit(world.alice, ALICE, 1_000);
        world.work();
        assertThat(world.call(ALICE, "bridge.get_pending_deposits")).hasSize(1);
        assertThat(world.gain(ALICE)).isZero();
        world.finalise();
        assertThat(world.gain(ALICE)).isEqualTo(1_000);

        world.withdraw(ALICE, world.bob, 400);
        world.work();
        world.settle();
        assertThat(lastState(ALICE)).isEqualTo("done");
        assertThat(List.of(world.gain(ALICE), world.gain(world.bob), world.gain(TREASURY)))
                .containsExactly(600.0, 400.0, -600.0);
        assertThat(world.info().path("vault").decimalValue()).isEqualByComparingTo("600");
    }

    private void lease() {
        long token = tokeniseLease(world.alice.wallet().address());
        world.settle();
        assertThat(hours(world.alice, token)).isEqualTo(80);
        sell(token, 80);
        world.bob.send(world.portal.address(), "redeemLease(uint64,uint32)", token, BOB);
        world.finalise();
        assertThat(hours(world.bob, token)).isZero();
        assertThat(received(BOB)).hasSize(1);
        assertThat(lastState(BOB)).isEqualTo("done");
    }

    /** Alice swaps 50 in cash for 50 of Bob's tokens; a second lock is never claimed. */
    private void swap() {
        double cash = world.gain(ALICE);
        double tokens = world.gain(world.alice);
        String locks = world.bob.deploy("HashedTimeLock");
        world.call(ALICE, "bridge.add_destination", "destination", "2");
        long first = lock("first");
        long second = lock("second");
        Object[] terms = {
            world.bob.wallet().address(),
            world.alice.wallet().address(),
            world.dollar,
            50 * DOLLAR,
            HASHLOCK,
            world.nowS + 3_600
        };
        String tuple = "(address,address,address,uint256,bytes32,uint64)";
        world.bob.send(world.dollar, "approve(address,uint256)", locks, 50 * DOLLAR);
        world.bob.send(locks, "lock(" + tuple + ")", terms);
        JsonNode receipt = world.alice.send(
                locks,
                "claim(" + tuple + ",bytes32)",
                Stream.concat(Stream.of(terms), Stream.of(SECRET)).toArray());
        String revealed = receipt.at("/logs/0/data").asString();

        assertThatThrownBy(() -> claim(first, HASHLOCK)).hasMessageContaining("does not hash");
        claim(first, revealed);
        claim(first, revealed);
        world.pass(Duration.ofHours(2));
        assertThatThrownBy(() -> claim(second, revealed)).hasMessageContaining("expired");
        assertThat(lastState(ALICE)).isEqualTo("returned");
        assertThat(List.of(world.gain(ALICE) - cash, world.gain(BOB), world.gain(world.alice) - tokens))
                .containsExactly(-50.0, 50.0, 50.0);
    }

    private long lock(String requestId) {
        long id = world.call(
                        ALICE,
                        "bridge.lock",
                        "request_id",
                        requestId,
                        "to_account",
                        BOB,
                        "amount",
                        50,
                        "hashlock",
                        HASHLOCK,
                        "expires_s",
                        world.nowS + 7_200)
                .path("transfer_id")
                .asLong();
        world.work();
        return id;
    }

    private void claim(long id, String secret) {
        world.call(BOB, "bridge.claim", "transfer_id", id, "secret", secret);
    }
}
