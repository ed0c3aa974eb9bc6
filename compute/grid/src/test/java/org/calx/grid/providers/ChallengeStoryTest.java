package org.calx.grid.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.calx.grid.api.Renting;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Tasks.CheckLease;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.protocol.Health;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.internal.Availability;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.service.method.ApiJson;
import org.calx.service.method.NoParams;
import org.junit.jupiter.api.Test;

/** What challenges prove of honest and dishonest providers. */
class ChallengeStoryTest extends ChallengeTestBase {
    @Test
    void twiceTheCoresAreCaughtWithinADayAndOnlyAPassRestoresTheGrade() {
        Host host = new Host("CPU", 4);
        long startS = market.nowS;
        awaitRound();
        work(2, 0);
        assertThat(host.offer().challenge().orElseThrow().failedUnits()).isEqualTo(4);
        assertThat(host.offer().withdrawn()).isEmpty();

        market.restart();
        awaitRound();
        work(2, 0);
        assertThat(market.nowS - startS).isLessThan(24 * HOUR);
        host.register(2);
        assertThatThrownBy(this::rentACore).hasMessageContaining("no_capacity");

        long sentS = awaitRound();
        work(2, 0);
        assertThat(listed()).containsExactly(Optional.of(new ChallengeResult(2, 0, sentS)));
    }

    @Test
    void twiceTheCoresAreNeverProvedWhateverTheAgentDoes() {
        Host host = new Host("CPU", 2);
        awaitRound();
        work(2, 0);
        host.register(4);
        assertUnproved();

        awaitRound();
        market.skip(Math.round(host.coreSeconds() / 2));
        host.answer(host.solve(), host.solve());
        assertUnproved();

        rentACore();
        rentACore();
        awaitRound();
        work(2, 0);
        assertThat(host.offer().challenge().orElseThrow().provedUnits()).isEqualTo(2);
        assertUnproved();
    }

    @Test
    void aProofEndsWithSilenceOrAReportedFault() {
        Host host = new Host("CPU", 2);
        awaitRound();
        work(2, 0);
        awaitRound();
        market.skip(600);
        assertUnproved();

        awaitRound();
        work(2, 0);
        market.agents.heartbeat(new Health.Heartbeat(
                host.secret, List.of(Health.NodeHealth.of("n1", Health.NodeState.FAILED, "broken"))));
        market.skip(8 * HOUR);
        host.heartbeat();
        assertUnproved();
    }

    @Test
    void rentExtendsAProofByAtMostThirtyDaysAndItsLeaseGoesOn() {
        Host host = new Host("CPU", 3);
        long provedS = awaitRound();
        work(3, 0);
        market.restart();
        host.heartbeat();
        long leaseId = rentAProvedCore(1_000);
        // Two of its cores still answer, which proves nothing new.
        answerUntil(host, provedS + 36 * 24 * HOUR);
        rentAProvedCore(1);
        market.skip(2 * HOUR);
        answerUntil(host, provedS + 37 * 24 * HOUR);
        assertUnproved();
        assertThat(market.lease(ALICE, leaseId).toString()).doesNotContain("proved");
    }

    @Test
    void aProvidersOwnRentExtendsNoProof() {
        Host host = new Host("CPU", 3);
        long provedS = awaitRound();
        work(3, 0);
        market.rent(SELLER, Demand.of("CPU", 1, BigDecimal.valueOf(200), Tier.STANDARD));
        answerUntil(host, provedS + 7 * 24 * HOUR);
        assertUnproved();
    }

    private void answerUntil(Host host, long endS) {
        while (market.nowS < endS) {
            awaitRound();
            work(2, 0);
            host.register(3);
        }
    }

    @Test
    void aGpusWorkFollowsItsMeasurementButNotBelowItsGrade() {
        Host host = new Host("H100", 8);
        // A public measurement of torch._int_mm on an H100 gives 848 to 959 TOPS. Its grade is 795 TFLOPS.
        Map.of(848, 848e12, 959, 959e12, 1, 795e12).forEach((measuredTops, operationsPerS) -> {
            host.measuredTops = Optional.of(measuredTops);
            awaitRound();
            MatrixProduct product = host.poll().orElseThrow();
            assertThat(2.0 * product.rows() * product.depth() * product.width() * 256 / operationsPerS)
                    .isBetween(29.5, 30.5);
            host.giveUp();
        });
    }

    @Test
    void devicesThatAWorkloadUsesGetNoChallengeAndYieldNoEvidence() {
        Host host = new Host("CPU", 1);
        long leaseId = rentACore();
        long checkId = check(leaseId, "first");
        long jobId = submit(leaseId, "before");
        succeed(host, checkId);
        assertThat(host.poll()).isEmpty();

        succeed(host, jobId);
        succeed(host, check(leaseId, "second"));
        assertThat(host.poll()).isPresent();
        submit(leaseId, "meanwhile");
        assertThat(host.poll()).isEmpty();
        market.skip(600);
        assertThat(market.lease(ALICE, leaseId).toString()).doesNotContain("challenge");
    }

    private long check(long leaseId, String requestId) {
        return market.call(ALICE, "check_lease", new CheckLease(requestId, leaseId), JobView.class)
                .jobId();
    }

    private long submit(long leaseId, String requestId) {
        Map<String, Object> job = Map.of("lease_id", leaseId, "command", "train", "request_id", requestId);
        return market.call(ALICE, "submit_job", job, JobView.class).jobId();
    }

    private void succeed(Host host, long jobId) {
        market.agents.reportJob(new Work.ReportJob(
                host.secret, jobId, 1, Work.JobState.SUCCEEDED, Optional.of(0), Optional.empty(), 0, ""));
    }

    @Test
    void aPassBetweenTwoFailuresDoesNotSaveTheGrade() {
        Host host = new Host("CPU", 2);
        for (int realCores : List.of(1, 2, 1)) {
            awaitRound();
            work(realCores, 0);
        }
        assertThat(host.offer().withdrawn().orElseThrow()).contains("two challenges");
    }

    private void assertUnproved() {
        assertThatThrownBy(() -> rentAProvedCore(200)).hasMessageContaining("needs a proved node");
    }

    private long rentAProvedCore(int hours) {
        Sizing.Minimum proved = ApiJson.MAPPER.convertValue(Map.of("needs", List.of("proved")), Sizing.Minimum.class);
        Renting.Rent rent =
                new Renting.Rent("at " + market.nowS, Demand.of("CPU", 1, BigDecimal.valueOf(hours), Tier.STANDARD));
        return market.call(ALICE, "rent", new Sizing.Rent(rent, proved), LeaseView.class)
                .leaseId();
    }

    @Test
    void oneMachineInTwoClustersIsCaughtWithinADay() {
        new Host("CPU", 2);
        new Host("CPU", 2);
        long startS = market.nowS;
        for (int round = 0; round < 2; round++) {
            awaitRound();
            work(2, 0);
        }
        assertThat(market.nowS - startS).isLessThan(24 * HOUR);
        assertThat(hosts).allSatisfy(host -> assertThat(host.offer().withdrawn().orElseThrow())
                .contains("two challenges"));
    }

    @Test
    void oneMachineThatAnswersInTurnProvesOnlyOneNode() {
        List<Host> turns = new ArrayList<>(List.of(new Host("CPU", 2), new Host("CPU", 2)));
        for (int round = 0; round < 2; round++) {
            awaitRound();
            for (Host host : turns) {
                market.skip(Math.round(host.coreSeconds() / 2));
                host.answer(host.solve(), host.solve());
            }
            assertThat(turns)
                    .map(host -> host.offer().challenge().orElseThrow().provedUnits())
                    .containsExactly(2, 0);
            Collections.reverse(turns);
        }
    }

    @Test
    void rowsThatAreCopiedOrComputedAfterTheCommitmentFail() {
        Host host = new Host("CPU", 16);
        for (boolean opensTrueRows : List.of(false, true)) {
            awaitRound();
            MatrixProduct product = host.poll().orElseThrow();
            RowTree copies = new RowTree(
                    product,
                    Collections.nCopies(16, product.solve(0, () -> false).orElseThrow()));
            host.answer(copies, opensTrueRows ? host.solve() : copies);
            assertThat(host.offer().challenge().orElseThrow().failedUnits()).isEqualTo(16);
        }
        assertThat(listed()).isEmpty();
    }

    @Test
    void noneOfAThousandHonestChallengesCostsAGradeHoweverSlowTheNetwork() {
        IntStream.range(0, 50).forEach(_ -> new Host("CPU", 1));
        long startS = market.nowS;
        for (int round = 0; round < 20; round++) {
            long delayS = List.of(0, 5, 40, 200, 900).get(round % 5);
            long sentS = awaitRound();
            work(50 * (0.6 + 0.02 * round), delayS);
            assertThat(listed())
                    .hasSize(50)
                    .containsOnly(Optional.of(new ChallengeResult(delayS <= 5 ? 1 : 0, 0, sentS)));
        }
        assertThat(20.0 * Challenging.MAX_WORK_S / (market.nowS - startS)).isLessThan(0.005);
    }

    @Test
    void gpusOnlyReportUntilTheOperatorTurnsPenaltiesOnAndSilenceIsNoFailure() throws IOException {
        Host host = new Host("H100", 8);
        Host silent = new Host("CPU", 1);
        for (int round = 0; round < 3; round++) {
            long sentS = awaitRound();
            MatrixProduct product = host.poll().orElseThrow();
            assertThat(256L * product.width() * product.depth()).isBetween(41L << 30, 60L << 30);
            host.giveUp();
            market.skip(600);
            assertThat(listed())
                    .containsExactly(
                            Optional.of(new ChallengeResult(0, 8, sentS)),
                            Optional.of(new ChallengeResult(0, 0, sentS)));
        }
        configure("challenge-penalties = all");
        awaitRound();
        host.giveUp();
        assertThat(host.offer().withdrawn()).isPresent();
        assertThat(silent.offer().withdrawn()).isEmpty();
    }

    @Test
    void rentedCoresAreChallengedOnlyByTheirBuyerWhoGetsEvidence() {
        Host host = new Host("CPU", 4);
        long leaseId = rentACore();
        awaitRound();
        assertThat(host.poll().orElseThrow().devices()).isEqualTo(3);
        work(3, 0);

        succeed(host, check(leaseId, "a"));
        assertThat(host.poll().orElseThrow().devices()).isOne();
        work(0.5, 0);

        assertThat(market.lease(ALICE, leaseId).toString()).contains("node n1 failed a challenge");
        assertThat(host.offer().challenge().orElseThrow().provedUnits()).isEqualTo(3);
    }

    @Test
    void aNodeBelowItsBranchsPatchLevelIsClassC() throws IOException {
        Host host = new Host("CPU", 2);
        host.versions = Map.of("kernel", "6.1.140-1-amd64", "runc", "1.2.9");
        host.poll();
        configure("patch-levels = [\"kernel 6.1 6.1.140\", \"kernel * 6.12\", \"runc * 1.2.10\"]");
        assertThat(host.offer().missingPatches()).contains(List.of("runc 1.2.10"));
        assertThat(offeredGrade()).isEqualToIgnoringCase("C");

        host.versions = Map.of("runc", "1.3.0");
        host.poll();
        market.skip(60);
        assertThat(offeredGrade()).isEqualToIgnoringCase("A");
    }

    private String offeredGrade() {
        return market.list("get_prices", new NoParams(), Map.class)
                .getFirst()
                .get("grade")
                .toString();
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("grid.conf"), line + "\n", StandardOpenOption.APPEND);
        market.restart();
    }

    private long rentACore() {
        return market.rent(ALICE, Demand.of("CPU", 1, BigDecimal.valueOf(20), Tier.STANDARD))
                .leaseId();
    }

    private List<Optional<ChallengeResult>> listed() {
        return market.list("get_listings", new NoParams(), Availability.Listing.class).stream()
                .map(Availability.Listing::challenge)
                .toList();
    }
}
