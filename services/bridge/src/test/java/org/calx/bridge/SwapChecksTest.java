package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.internal.swap.Asset;
import org.calx.bridge.internal.swap.Offer;
import org.calx.bridge.internal.swap.Outcome;
import org.calx.bridge.internal.swap.Role;
import org.calx.bridge.internal.swap.Watcher;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.Test;

/** What a party refuses before it locks or reveals anything. */
class SwapChecksTest extends SwapTestBase {
    @Test
    void onlyASafeOfferIsSwapped() {
        unsafeOffersAreNotWritten();
        steps(1);
        changedOffersAreNotAccepted(Offer.read(file));
        anOfferWithoutItsFileIsNotMadeAgain();
        aTokenThatReturnsFalseIsNotPaidFor();
        Offer offer = Offer.read(file);
        assertThatThrownBy(() -> accept(new Offer(offer.hashlock(), offer.maker(), leg(Role.TAKER, 11))))
                .as("a second payment for the same lock")
                .hasMessageContaining("other terms with this hashlock");
        assertBothEnd(Outcome.SWAPPED);

        pass(41);
        Watcher late = start(Role.TAKER);
        late.redeemFor(BOB);
        assertThat(late.round()).contains(Outcome.NOT_REDEEMED);
    }

    private void anOfferWithoutItsFileIsNotMadeAgain() {
        Path kept =
                folder.resolve(wallet(ALICE).address()).resolve(Offer.read(file).hashlock() + ".json");
        file = folder.resolve("elsewhere.json");
        assertThatThrownBy(() -> start(Role.MAKER)).hasMessageContainingAll("still open", kept.toString());
        file = kept;
    }

    private void aTokenThatReturnsFalseIsNotPaidFor() {
        steps(2);
        String transfer = Abi.call("transfer(address,uint256)");
        secondNode = node -> (method, params) ->
                "eth_call".equals(method) && params[0].toString().contains(transfer)
                        ? ApiJson.MAPPER.valueToTree("0x" + Abi.encode(0))
                        : node.call(method, params);
        assertThat(act(Role.MAKER)).contains("cannot reveal the secret", "rejects a transfer");
        secondNode = UnaryOperator.identity();
    }

    private void unsafeOffersAreNotWritten() {
        assertThatThrownBy(() -> offer(24, 2)).hasMessageContaining("the taker's must have");
        assertThatThrownBy(() -> offer(12, 12)).hasMessageContaining("the maker's must end");
        assertThatThrownBy(() -> offer(40, 12)).hasMessageContaining("the lease ends at");
        chains.pass(Duration.ofHours(1));
        assertThatThrownBy(() -> offer(24, 12))
                .as("finality takes an hour on each chain")
                .hasMessageContaining("too close");
        finalise();
        chains.second.node().call("anvil_setBalance", wallet(ALICE).address(), "0x0");
        assertThatThrownBy(() -> offer(24, 12)).hasMessageContainingAll("8453", "too little ether");
        chains.second.anvil().fund(wallet(ALICE));
        secondNode = _ -> world.chain;
        assertThatThrownBy(() -> offer(24, 12)).hasMessageContaining("serves chain 31337, not 8453");
        secondNode = UnaryOperator.identity();
        assertThat(file).doesNotExist();
        assertThat(shown).isEmpty();
    }

    private void changedOffersAreNotAccepted(Offer offer) {
        String alice = wallet(ALICE).address();
        String bob = wallet(BOB).address();
        long deadlineS = offer.maker().deadlineS();
        Asset imitation = Asset.parse("lease:31337:" + world.dollar + ":" + tokenId);
        String sameCodeElsewhere = world.alice.deploy("LeaseTimeLock");
        Map<String, Offer.Leg> changes = Map.of(
                "the offer gives", new Offer.Leg(imitation, leaseLocks, alice, bob, deadlineS),
                "may control it", new Offer.Leg(lease, sameCodeElsewhere, alice, bob, deadlineS),
                "the offer is for", new Offer.Leg(lease, leaseLocks, alice, leases, deadlineS),
                "the maker's must end", leg(Role.MAKER, 6));
        changes.forEach(
                (problem, leg) -> assertThatThrownBy(() -> accept(new Offer(offer.hashlock(), leg, offer.taker())))
                        .hasMessageContaining(problem));
    }
}
