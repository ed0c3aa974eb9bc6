package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Selling.ClusterId;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.internal.Availability.ClusterOffer;
import org.calx.grid.protocol.internal.challenge.Challenging;
import org.calx.grid.protocol.internal.challenge.Challenging.ChallengeResult;
import org.calx.grid.protocol.internal.challenge.MatrixProduct;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.challenge.SharedCores;
import org.calx.provider.internal.challenge.Solver;
import org.calx.service.method.Caller;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

class ChallengeResponderTest extends AgentTestBase {

    private ChallengeResponder responder;

    @Test
    void anIdleCoreAnswers() {
        CompletableFuture<Void> work = challenge(0.000_01, Challenging.MAX_WORK_S);

        finish(work);
        await(() -> result().isPresent());
        assertThat(result()).contains(new ChallengeResult(1, 0, now.getEpochSecond()));
    }

    @Test
    void aTenantStopsAChallengeWhichThenIsNoFailure() {
        CompletableFuture<Void> work = challenge(1, Challenging.MAX_WORK_S);
        long sentS = now.getEpochSecond();

        buyer.call(
                "rent", new Rent("again", Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.STANDARD)), LeaseView.class);
        finish(work);
        now = now.plusSeconds(600);
        work();

        assertThat(result()).contains(new ChallengeResult(0, 0, sentS));
    }

    @Test
    void anHonestCoreThatRunsOutOfTimeDoesNotFail() {
        finish(challenge(1, 0));
        long sentS = now.getEpochSecond();
        now = now.plusSeconds(600);
        work();

        assertThat(result()).contains(new ChallengeResult(0, 0, sentS));
    }

    @Test
    void aCoreThatIsOfferedTwiceAndRunsOutOfTimeFails() {
        List<String> core = List.of(Machine.detect(1).cores().getFirst().toString());
        CompletableFuture<Boolean> stop = new CompletableFuture<>();
        Solver forTwoCores = new Solver(MatrixProduct.forCores(1, 2, 0.000_01), stop::join);
        CompletableFuture<Void> other =
                CompletableFuture.runAsync(() -> forTwoCores.solve(core), Thread.ofPlatform()::start);
        try {
            Poll.until("two solvers share the core", () -> SharedCores.existAmong(core));
            finish(challenge(1, 0));
        } finally {
            stop.complete(true);
            other.join();
        }

        assertThat(result()).contains(new ChallengeResult(0, 1, now.getEpochSecond()));
    }

    private void finish(CompletableFuture<Void> work) {
        await(() -> {
            responder.follow(agent.nodes());
            return work.isDone();
        });
        work.join();
    }

    /** Frees the core, grades it at this speed, and starts its challenge. */
    private CompletableFuture<Void> challenge(double tflops, long maxWorkS) {
        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
        await(agent::isIdle);
        Disk.save(folder.resolve("local/grade.json"), new Measurement(tflops, 12, null, now.getEpochSecond()));
        agent.nodes().forgetInventory();
        cycle();
        responder = new ChallengeResponder(
                link,
                Map.of(LocalEngine.NODE, new LocalProver(Tools.system(), folder, Site.local(1), (LocalEngine) engine)));
        responder.respond(LocalEngine.NODE, 0);
        now = now.plus(Duration.ofHours(8));
        cycle();
        CompletableFuture<Void> work = CompletableFuture.runAsync(
                () -> responder.respond(LocalEngine.NODE, maxWorkS), Thread.ofPlatform()::start);
        Poll.until("the challenge has arrived", () -> responder.isBusy() || work.isDone());
        responder.follow(agent.nodes());
        return work;
    }

    /** The venue judges an answer at the next poll, since its clock stands still. */
    private Optional<ChallengeResult> result() {
        if (!responder.isBusy()) {
            responder.respond(LocalEngine.NODE, 0);
        }
        return as(Caller.account(SELLER, "key"))
                .call("private/grid.get_cluster_offer", new ClusterId(link.clusterId()), ClusterOffer.class)
                .nodes()
                .getFirst()
                .challenge();
    }
}
