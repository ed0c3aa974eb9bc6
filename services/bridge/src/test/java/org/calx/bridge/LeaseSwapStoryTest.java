package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;

import java.time.Duration;
import java.util.List;
import org.calx.bridge.internal.swap.Asset;
import org.calx.bridge.internal.swap.Outcome;
import org.calx.bridge.internal.swap.Role;
import org.calx.bridge.internal.swap.Watcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alice sells a lease on one chain for Bob's dollars on another. Both lose their process after each round of a step. */
@Tag("long")
class LeaseSwapStoryTest extends SwapTestBase {
    @Test
    void theBuyerRunsAJobOnTheLease() {
        steps(4);
        assertBothEnd(Outcome.SWAPPED);
        assertThat(shown).hasSize(2).allSatisfy(terms -> assertThat(terms)
                .contains("80 GPU-hours", "you can lose both"));

        Watcher buyer = start(Role.TAKER);
        buyer.redeemFor(BOB);
        assertThat(buyer.round()).isEmpty();
        world.reorganise(1);
        chains.pass(Duration.ofMinutes(1));
        assertThat(finish(buyer)).isEqualTo(Outcome.SWAPPED);
        pass(15);
        pass(15);
        long job = world.call(BOB, "grid.submit_job", "request_id", "job", "lease_id", leaseId, "command", "train")
                .path("job_id")
                .asLong();
        world.work();
        world.pass(Duration.ofMinutes(1));
        world.pass(Duration.ofMinutes(1));
        assertThat(world.call(BOB, "grid.get_job", "job_id", job).findValuesAsString("state"))
                .containsAnyOf("running", "succeeded");
        assertThat(world.gain(BOB)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, MAKER", "1, TAKER", "2, MAKER", "2, TAKER"})
    void aPartyThatWatchesLosesNothingWhenTheOtherWalksAway(int makerAccount, Role staying) {
        maker = makerAccount;
        int party = account(staying);
        for (int done = 0; done < 4; done++) {
            long before = dollarsGained(party);
            steps(done);
            boolean isSwapped = done >= (staying == Role.MAKER ? 2 : 3);
            assertThat(finish(start(staying)))
                    .as("after %d steps", done)
                    .isEqualTo(isSwapped ? Outcome.SWAPPED : Outcome.CANCELLED);
            long proceeds = party == ALICE ? PRICE : -PRICE;
            assertThat(dollarsGained(party) - before).isEqualTo(isSwapped ? proceeds : 0);
            assertThat(hours(party)).isEqualTo(isSwapped == (party == BOB) ? 80 : 0);
            newLease();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {ALICE, BOB})
    void everyStepIsReorganisedAwayOnce(int makerAccount) {
        maker = makerAccount;
        for (int step = 0; step < 4; step++) {
            Role role = Role.values()[step % 2];
            act(role);
            if (step < 2) {
                assertThat(act(Role.values()[1 - step])).contains("waiting for the other lock");
            }
            List<Long> mined = locked();
            chains.sides().forEach(side -> side.reorganise(1));
            assertThat(locked()).isNotEqualTo(mined);
            act(role);
            assertThat(locked()).isEqualTo(mined);
            finalise();
        }
        assertBothEnd(Outcome.SWAPPED);
    }

    private List<Long> locked() {
        return List.of(hours(ALICE) + hours(BOB), chains.second.dollars(tokenLocks, "latest"));
    }

    @Test
    void aRevealedSecretIsUsedEvenAfterTheLastSafeMoment() {
        steps(2);
        act(Role.MAKER);
        chains.second.reorganise(1);
        pass(11);
        assertThat(dollarsGained(ALICE)).isZero();
        assertBothEnd(Outcome.SWAPPED);
    }

    @Test
    void aSecondProcessClaimsForADeadTaker() {
        steps(3);
        assertThat(finish(follower(Role.TAKER))).isEqualTo(Outcome.SWAPPED);
        assertThat(hours(BOB)).isEqualTo(80);
    }

    @Test
    void secondProcessesRefundBothThroughAReorganisation() {
        steps(2);
        pass(13);
        assertThat(follower(Role.TAKER).round()).isEmpty();
        assertThat(dollarsGained(BOB)).isZero();
        chains.second.reorganise(1);
        assertThat(dollarsGained(BOB)).isEqualTo(-PRICE);
        assertThat(finish(follower(Role.TAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(finish(follower(Role.MAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(List.of(hours(ALICE), dollarsGained(BOB))).containsExactly(80L, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {ALICE, BOB})
    void cashBuysALeaseOrComesBack(int makerAccount) {
        maker = makerAccount;
        payment = Asset.parse("cash:150");
        assertThatThrownBy(() -> steps(2)).hasMessageContaining("add_destination");
        world.call(BOB, "bridge.add_destination", "destination", "1");
        double before = world.gain(ALICE);
        steps(4);
        assertThat(Role.values()).allMatch(role -> finish(start(role)) == Outcome.SWAPPED);
        assertThat(List.of(world.gain(ALICE) - before, world.gain(BOB))).containsExactly(150.0, -150.0);
        assertThat(hours(BOB)).isEqualTo(80);

        newLease();
        steps(2);
        assertThat(world.gain(BOB)).isEqualTo(-300);
        assertThat(finish(start(Role.TAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(finish(start(Role.MAKER))).isEqualTo(Outcome.CANCELLED);
        assertThat(world.gain(BOB)).isEqualTo(-150);
        assertThat(hours(ALICE)).isEqualTo(80);
    }
}
