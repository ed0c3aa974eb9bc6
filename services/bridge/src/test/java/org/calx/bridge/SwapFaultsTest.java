package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.TREASURY;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Node;
import org.calx.bridge.internal.swap.Asset;
import org.calx.bridge.internal.swap.Offer;
import org.calx.bridge.internal.swap.Outcome;
import org.calx.bridge.internal.swap.Role;
import org.calx.bridge.internal.swap.Watcher;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/** Faults of nodes, tokens and parties during a swap. The comments name public reports of the same fault in other software. */
@Tag("long")
class SwapFaultsTest extends SwapTestBase {
    private static final String TERMS = "(address,address,address,uint256,uint256,bytes32,uint64)";
    private static final String TRANSFER = "safeTransferFrom(address,address,uint256,uint256,bytes)";

    private String secret() throws IOException {
        return Files.readString(
                folder.resolve(wallet(maker).address()).resolve(Offer.read(file).hashlock() + ".secret"));
    }

    private void forbidRevealing() throws IOException {
        String digits = secret().substring(2);
        assertThat(Files.readString(file)).doesNotContain(digits);
        secondNode = node -> (method, params) -> {
            assertThat(List.of(params).toString()).doesNotContain(digits);
            return node.call(method, params);
        };
    }

    private Object[] leaseTerms() {
        Offer offer = Offer.read(file);
        return new Object[] {
            wallet(ALICE).address(),
            wallet(BOB).address(),
            leases,
            tokenId,
            80,
            offer.hashlock(),
            offer.maker().deadlineS()
        };
    }

    private void claimLease(String secret) {
        world.bob.transact(leaseLocks, Abi.call("claim(" + TERMS + ",bytes32)", leaseTerms()) + Abi.encode(secret));
    }

    private void refundLease() {
        world.alice.send(leaseLocks, "refund(" + TERMS + ")", leaseTerms());
    }

    private void sendToLocks(long hours, Object... data) {
        world.alice.send(
                leases,
                TRANSFER,
                wallet(ALICE).address(),
                leaseLocks,
                tokenId,
                hours,
                new DynamicBytes(Numeric.hexStringToByteArray(Abi.encode(data))));
    }

    private void onDollar(String signature, Object... arguments) {
        chains.second.as(world.bob).send(chains.second.dollar(), signature, arguments);
    }

    // comit-network/comit-rs 1086
    @Test
    void aLockWithAnotherAmountNeitherCountsNorTakesTheId() {
        steps(1);
        Offer offer = Offer.read(file);
        onDollar("approve(address,uint256)", tokenLocks, chains.second.units(2));
        chains.second
                .as(world.bob)
                .send(
                        tokenLocks,
                        "lock((address,address,address,uint256,bytes32,uint64))",
                        wallet(BOB).address(),
                        wallet(ALICE).address(),
                        chains.second.dollar(),
                        chains.second.units(1),
                        offer.hashlock(),
                        offer.taker().deadlineS());
        finalise();
        assertThat(act(Role.MAKER)).contains("waiting for the other lock");
        act(Role.TAKER);
        steps(4);
        assertThat(List.of(hours(BOB), dollarsGained(ALICE))).containsExactly(80L, PRICE);
    }

    @Test
    void aPartOfTheLeaseIsNotPaidFor() {
        steps(0);
        Offer offer = Offer.read(file);
        sendToLocks(79, wallet(BOB).address(), offer.hashlock(), offer.maker().deadlineS());
        finalise();
        act(Role.TAKER);
        assertThat(dollarsGained(BOB)).isZero();
    }

    // chatch/hashed-timelock-contract-ethereum 20
    @Test
    void theContractPaysALockOnce() throws IOException {
        assertThatThrownBy(() -> sendToLocks(80)).hasMessageContaining("revert");
        steps(1);
        String secret = secret();
        assertThatThrownBy(() -> claimLease("0x01")).hasMessageContaining(Abi.call("WrongSecret()"));
        assertThatThrownBy(this::refundLease).hasMessageContaining(Abi.call("TooEarly()"));
        assertThat(finish(start(Role.MAKER))).isEqualTo(Outcome.CANCELLED);
        assertThatThrownBy(() -> sendToLocks(80, wallet(BOB).address(), 1, world.nowS - HOUR_S))
                .hasMessageContaining(Abi.call("TooLate()"));
        sendToLocks(80, wallet(BOB).address(), 1, world.nowS + HOUR_S);
        assertThatThrownBy(() -> claimLease(secret)).hasMessageContaining(Abi.call("WrongState()"));
        assertThatThrownBy(this::refundLease).hasMessageContaining(Abi.call("WrongState()"));
    }

    // swaponline/swap.core 454, athanorlabs/atomic-swap 438
    @Test
    void noNodeSeesTheSecretUnlessTheClaimCanSucceedInTime() throws IOException {
        steps(2);
        forbidRevealing();
        onDollar("freeze(address,bool)", wallet(ALICE).address(), 1);
        assertThat(act(Role.MAKER)).contains("Frozen");
        onDollar("freeze(address,bool)", wallet(ALICE).address(), 0);

        chains.second.node().call("anvil_setBalance", wallet(ALICE).address(), "0x0");
        assertThat(act(Role.MAKER)).contains("too little ether");
        chains.second.anvil().fund(wallet(ALICE));

        world.pass(Duration.ofMinutes(20));
        assertThat(act(Role.MAKER)).contains("its chain has halted");
        chains.second.node().call("evm_increaseTime", 1_200);

        pass(11);
        assertThat(act(Role.MAKER)).contains("too close");
        assertBothEnd(Outcome.CANCELLED);
    }

    // GLEECBTC/komodo-defi-framework 667
    @Test
    void aStuckClaimIsReplacedAfterARestart() {
        steps(2);
        Node node = chains.second.node();
        node.call("evm_setAutomine", false);
        act(Role.MAKER);
        node.call("anvil_setNextBlockBaseFeePerGas", Abi.hex(100 * GWEI));
        finalise();
        assertThat(dollarsGained(ALICE)).isZero();
        Watcher restarted = start(Role.MAKER);
        for (int minute = 0; minute < 3; minute++) {
            assertThat(restarted.round()).isEmpty();
            chains.pass(Duration.ofMinutes(1));
        }
        assertThat(dollarsGained(ALICE)).isEqualTo(PRICE);
    }

    // GLEECBTC/komodo-defi-framework 491, comit-network/comit-rs 638
    @Test
    void aNodeMayLoseItsAnswersAndLimitItsLogs() {
        secondNode = node -> (method, params) -> {
            JsonNode result = node.call(method, params);
            if ("eth_sendRawTransaction".equals(method)) {
                throw new ChainException("it does not answer", false);
            }
            JsonNode filter = ApiJson.MAPPER.valueToTree(params).path(0);
            if ("eth_getLogs".equals(method)
                    && Abi.quantity(filter.path("toBlock")) - Abi.quantity(filter.path("fromBlock")) >= 10) {
                throw new ChainException("at most 10 blocks", true);
            }
            return result;
        };
        steps(3);
        chains.second.anvil().mine(30);
        assertBothEnd(Outcome.SWAPPED);
    }

    @Test
    void aRefundNeedsOnlyItsOwnChain() {
        steps(1);
        secondNode = _ -> (_, _) -> {
            throw new ChainException("it does not answer", false);
        };
        assertThat(finish(start(Role.MAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(hours(ALICE)).isEqualTo(80);
    }

    @Test
    void aTokenWithAFeeIsNeverLocked() {
        onDollar("setFee(uint256)", 100);
        steps(1);
        assertThat(act(Role.TAKER)).contains("BadTerms");
        assertBothEnd(Outcome.CANCELLED);
    }

    @Test
    void theSellerCannotUseALockedLeaseAndAPausedOneIsNotBought() {
        steps(1);
        start(Role.TAKER);
        assertThatThrownBy(() -> world.alice.send(world.portal.address(), "redeemLease(uint64,uint32)", tokenId, ALICE))
                .hasMessageContaining("revert");
        assertThatThrownBy(() -> world.call(
                        ALICE, "grid.submit_job", "request_id", "job", "lease_id", leaseId, "command", "train"))
                .isInstanceOf(ApiException.class);
        world.anvil.fund(BridgedVenue.SIGNERS.getFirst()).pause(world.portal);
        assertThat(act(Role.TAKER)).contains("portal is paused");
        assertBothEnd(Outcome.CANCELLED);
    }

    @Test
    void aBuyerWithTheSecretDoesNotPayForARevokedLease() {
        maker = BOB;
        steps(2);
        transferLease(TREASURY, ALICE, "");
        assertThat(finish(start(Role.MAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(finish(start(Role.TAKER))).isEqualTo(Outcome.LEASE_OVER);
        assertThat(dollarsGained(BOB)).isZero();
    }

    @Test
    void aTakerThatWatchesLateIsToldOfItsLoss() {
        steps(3);
        pass(13);
        pass(13);
        act(Role.MAKER);
        assertThat(hours(ALICE))
                .as("the command takes nothing back that was paid for")
                .isZero();
        refundLease();
        assertThat(finish(start(Role.TAKER))).isEqualTo(Outcome.LOST);
    }

    @Test
    void cashIsLockedOnceTheBridgeHasAnAllowance() {
        payment = Asset.parse("cash:150");
        world.call(BOB, "bridge.add_destination", "destination", "1");
        world.allow(BOB, BridgedVenue.SENDER, 0);
        steps(2);
        assertThat(act(Role.TAKER)).contains("rejected your lock");
        world.allow(BOB, BridgedVenue.SENDER, 1_000);
        pass(1);
        steps(4);
        assertThat(world.gain(BOB)).isEqualTo(-150);
        assertThat(hours(BOB)).isEqualTo(80);
    }
}
