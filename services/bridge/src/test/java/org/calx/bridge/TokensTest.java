package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.SELLER;
import static org.calx.bridge.BridgedVenue.TREASURY;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Transactor;
import org.calx.finance.FinanceProvider;
import org.calx.model.AccountStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TokensTest extends BridgeTestBase {
    private long token;

    @BeforeEach
    void mint() throws IOException {
        world.startGrid();
        world.configure("leases = true");
        token = tokeniseLease(world.alice.wallet().address());
        world.settle();
    }

    private void redeem(Transactor holder, long id, int account) {
        holder.send(world.portal.address(), "redeemLease(uint64,uint32)", id, account);
    }

    @Test
    void onlyAllHoursTogetherAreRedeemedAndOnlyOnceThatIsFinal() {
        sell(token, 30);
        assertThatThrownBy(() -> redeem(world.alice, token, ALICE)).isInstanceOf(ChainException.class);
        sell(token, 50);
        redeem(world.bob, token, BOB);
        world.work();
        world.reorganise(1);
        world.finalise();
        assertThat(hours(world.bob, token)).isEqualTo(80);
        assertThat(received(TREASURY)).hasSize(1);
    }

    @Test
    void mistypedAddressesAndAccountsLoseNothing() {
        tokeniseLease("0x123");
        world.work();
        assertThat(world.lastTransfer(ALICE).path("note").asString()).contains("must be an address");
        assertThat(received(ALICE)).hasSize(1);

        sell(token, 80);
        redeem(world.bob, token, 99);
        world.finalise();
        world.settle();
        long again = world.lastTransfer(ALICE).path("transfer_id").asLong();
        assertThat(List.of(hours(world.bob, token), hours(world.bob, again))).containsExactly(0L, 80L);
        redeem(world.bob, again, BOB);
        world.finalise();
        assertThat(received(BOB)).hasSize(1);
    }

    @Test
    void aBuyerGetsAMistypedTokenBackWhileItsFirstOwnerIsFrozen() {
        sell(token, 80);
        world.done(world.operator.setAccountStatus(ALICE, AccountStatus.FROZEN));
        redeem(world.bob, token, 99);
        world.finalise();
        world.settle();
        assertThat(hours(
                        world.bob, world.lastTransfer(ALICE).path("transfer_id").asLong()))
                .isEqualTo(80);
    }

    @Test
    void hoursRunDownAndThenCannotBeSold() {
        world.pass(Duration.ofHours(20));
        world.pass(Duration.ofMinutes(9 * 60 - 3));
        assertThat(world.view(contract("leases"), "hoursLeft(uint256)", token)).isEqualTo(40);
        world.pass(Duration.ofHours(6));
        assertThat(lastState(ALICE)).isEqualTo("expired");
        assertThatThrownBy(() -> sell(token, 1)).isInstanceOf(ChainException.class);
    }

    @Test
    void aLeaseThatLeavesCustodyHasItsTokenRevoked() {
        world.call(
                TREASURY,
                "grid.transfer_lease",
                "request_id",
                "by hand",
                "lease_id",
                1,
                "to_account",
                BOB,
                "reference",
                "");
        world.settle();
        assertThat(world.view(contract("leases"), "hoursLeft(uint256)", token)).isZero();
        assertThatThrownBy(() -> redeem(world.alice, token, ALICE)).isInstanceOf(ChainException.class);
    }

    @Test
    void aTitleIsMintedSoldAndRedeemedThroughCrashes() throws IOException {
        world.host(
                new FinanceProvider(() -> Instant.ofEpochSecond(world.nowS)), 22, "grid-sender = " + BridgedVenue.GRID);
        world.configure("titles = true");
        world.crashes.enabled = true;
        world.as(SELLER).call("private/finance.register_titles", world.call(SELLER, "grid.get_title_statement"));
        long title = world.call(SELLER, "finance.get_titles").at("/0/title_id").asLong();
        String seller = world.alice.wallet().address();
        world.call(SELLER, "finance.transfer_title", "title_id", title, "to_account", TREASURY, "reference", seller);
        world.settle();
        long id = world.lastTransfer(SELLER).path("transfer_id").asLong();
        world.alice.send(
                contract("titles"),
                "transferFrom(address,address,uint256)",
                seller,
                world.bob.wallet().address(),
                id);
        world.bob.send(world.portal.address(), "redeemTitle(uint64,uint32)", id, BOB);
        world.finalise();
        assertThat(world.call(BOB, "finance.get_titles").at("/0/title_id").asLong())
                .isEqualTo(title);
        assertThat(lastState(BOB)).isEqualTo("done");
        assertThat(world.view(
                        contract("titles"),
                        "balanceOf(address)",
                        world.bob.wallet().address()))
                .isZero();

        world.call(BOB, "finance.transfer_title", "title_id", title, "to_account", TREASURY, "reference", seller);
        Registry.TITLES.handOver(world.as(TREASURY), title, BOB, "bridge-" + id);
        assertThat(world.call(TREASURY, "finance.get_titles"))
                .as("after a late repeat")
                .hasSize(1);
    }
}
