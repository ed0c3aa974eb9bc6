package org.calx.grid.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.SELLER;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.calx.api.client.SigningKey;
import org.calx.grid.MarketTestBase;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.api.Selling.JoinToken;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.internal.Availability;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.grid.protocol.internal.challenge.RowTree;
import org.calx.grid.state.Digests;
import org.calx.service.method.Caller;
import org.calx.service.method.NoParams;
import org.calx.testkit.process.Poll;

/** Providers compute real answers. Their very slow cores take simulated time for the arithmetic that the venue asks for. */
abstract class ChallengeTestBase extends MarketTestBase {
    private static final double CORE_FLOPS = 17_476;
    private static final SigningKey KEY = SigningKey.ofSeed(new byte[32]);

    final List<Host> hosts = new ArrayList<>();

    @Override
    protected String config() {
        return "challenge-penalties = cores\n";
    }

    /** Returns when the round was sent. */
    long awaitRound() {
        hosts.forEach(Host::heartbeat);
        for (int hours = 0; hosts.getFirst().poll().isEmpty(); hours++) {
            assertThat(hours).isLessThan(24);
            market.skip(HOUR);
        }
        return market.nowS;
    }

    /** All hosts work on this many shared cores, and the network delays their answers. */
    void work(double realCores, long delayS) {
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
    final class Host {
        final String secret = Digests.hex("host " + hosts.size());
        final String model;
        final long clusterId;
        Map<String, String> versions = Map.of();
        Optional<Integer> measuredTops = Optional.empty();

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
                            new Challenging.PollChallenge(secret, "n1", versions, measuredTops),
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
