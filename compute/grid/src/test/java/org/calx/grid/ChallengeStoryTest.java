package org.calx.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.calx.api.client.SigningKey;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.api.Tasks.CheckLease;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.internal.Availability;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.grid.state.Digests;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

/** Providers compute real answers. Their very slow cores take simulated time for the arithmetic that the venue asks for. */
class ChallengeStoryTest extends MarketTestBase {
    private static final double CORE_FLOPS = 17_476;
    private static final SigningKey KEY = SigningKey.ofSeed(new byte[32]);

    private final List<Host> hosts = new ArrayList<>();

    @Override
    String config() {
        return "challenge-penalties = cores\n";
    }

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

        long jobId = market.call(ALICE, "check_lease", new CheckLease("a", leaseId), JobView.class)
                .jobId();
        market.agents.reportJob(new Work.ReportJob(
                host.secret, jobId, 1, Work.JobState.SUCCEEDED, Optional.of(0), Optional.empty(), 0, ""));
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

    /** Returns when the round was sent. */
    private long awaitRound() {
        hosts.forEach(Host::heartbeat);
        for (int hours = 0; hosts.getFirst().poll().isEmpty(); hours++) {
            assertThat(hours).isLessThan(24);
            market.skip(HOUR);
        }
        return market.nowS;
    }

    /** All hosts work on this many shared cores, and the network delays their answers. */
    private void work(double realCores, long delayS) {
        long neededS = Math.round(hosts.stream().mapToDouble(Host::coreSeconds).sum() / realCores);
        market.skip(Math.min(neededS, Challenging.MAX_WORK_S) + delayS);
        for (Host host : hosts) {
            if (neededS > Challenging.MAX_WORK_S) {
                host.giveUp();
            } else if (host.poll().isPresent()) {
                RowTree answer = host.solve();
                host.answer(answer, answer);
            }
        }
    }

    /** One of the seller's clusters, with one node. */
    private final class Host {
        final String secret = Digests.hex("host " + hosts.size());
        final String model;
        final long clusterId;
        Map<String, String> versions = Map.of();

        Host(String model, int units) {
            this.model = model;
            String token = market.call(SELLER, "create_join_token", new NoParams(), JoinToken.class)
                    .token();
            clusterId = market.agents
                    .join(new Enrolment.Join(
                            token, secret, KEY.publicKey().hex(), "host", "DE", "local", "none", false))
                    .clusterId();
            register(units);
            market.agents.setPrice(new Enrolment.SetPrice(
                    secret, new Enrolment.Price(model, BigDecimal.ONE, false, Optional.empty(), 0)));
            heartbeat();
            hosts.add(this);
        }

        void register(int units) {
            boolean isCores = "CPU".equals(model);
            Optional<BigDecimal> tflops =
                    Optional.of(isCores ? BigDecimal.valueOf((long) CORE_FLOPS, 12) : BigDecimal.valueOf(795));
            Enrolment.Grade grade = new Enrolment.Grade(
                    GradeClass.A,
                    1,
                    BigDecimal.ONE,
                    tflops,
                    Optional.empty(),
                    Optional.empty(),
                    market.nowS,
                    market.nowS + 720 * HOUR);
            List<String> uuids = IntStream.range(0, isCores ? 0 : units)
                    .mapToObj(gpu -> "GPU-" + gpu)
                    .toList();
            Enrolment.NodeSpec spec = new Enrolment.NodeSpec("n1", model, units, Optional.of(81_559L), uuids, grade);
            assertThat(market.agents
                            .register(new Enrolment.Register(secret, List.of(Signatures.sign(KEY, clusterId, spec))))
                            .rejected())
                    .isEmpty();
        }

        void heartbeat() {
            market.agents.heartbeat(
                    new Health.Heartbeat(secret, List.of(Health.NodeHealth.of("n1", Health.NodeState.HEALTHY, null))));
        }

        Optional<MatrixProduct> poll() {
            return call(
                            "poll_challenge",
                            new Challenging.PollChallenge(secret, "n1", versions),
                            Challenging.OpenChallenge.class)
                    .product();
        }

        double coreSeconds() {
            MatrixProduct product = poll().orElseThrow();
            return 2.0 * product.totalRows() * product.depth() * product.width() * MatrixProduct.BLOCKS / CORE_FLOPS;
        }

        RowTree solve() {
            MatrixProduct product = poll().orElseThrow();
            List<ByteBuffer> rows = IntStream.range(0, product.devices())
                    .mapToObj(core -> product.solve(core, () -> false).orElseThrow())
                    .toList();
            return new RowTree(product, rows);
        }

        void answer(RowTree committed, RowTree opened) {
            long seed = poll().orElseThrow().seed();
            List<Challenging.OpenedRow> rows = commit(seed, Optional.of(committed.root())).stream()
                    .map(opened::open)
                    .toList();
            call("open_rows", new Challenging.OpenRows(secret, "n1", seed, rows), String.class);
            Poll.until("the answer is judged", () -> poll().isEmpty());
        }

        void giveUp() {
            commit(poll().orElseThrow().seed(), Optional.empty());
            assertThat(poll()).isEmpty();
        }

        List<Long> commit(long seed, Optional<String> root) {
            return call(
                            "commit_rows",
                            new Challenging.CommitRows(secret, "n1", seed, root),
                            Challenging.DrawnRows.class)
                    .rows();
        }

        Availability.NodeOffer offer() {
            return market.call(SELLER, "get_cluster_offer", new ClusterId(clusterId), Availability.ClusterOffer.class)
                    .nodes()
                    .getFirst();
        }

        <T> T call(String method, Object params, Class<T> result) {
            return market.as(Caller.ANONYMOUS).call("public/grid.agent_" + method, params, result);
        }
    }
}
