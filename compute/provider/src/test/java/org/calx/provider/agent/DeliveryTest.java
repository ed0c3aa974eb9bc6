package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Rent;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.JobState;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

/** What a buyer reads and pays when the provider's side goes wrong. A core-second costs 0.001. */
class DeliveryTest extends AgentTestBase {
    /** From now on the agent finds this script in place of a program. */
    private void replace(String program, String script) throws IOException {
        Path file = Files.writeString(
                Files.createDirectories(folder.resolve("bin")).resolve(program), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        engine = engine(Tools.system().with("PATH", file.getParent() + ":" + System.getenv("PATH")));
        restartAgent();
    }

    private LeaseView lease() {
        return buyer.lease(lease.leaseId());
    }

    private void rentAgain() {
        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
        await(() -> engine.held().isEmpty());
        lease = buyer.call(
                "rent", new Rent("again", Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.STANDARD)), LeaseView.class);
    }

    @Test
    void aLeaseThatCannotBeHeldSaysWhyAndCostsNothingToLeave() throws IOException {
        replace("mount", "echo 'out of loop devices' >&2; exit 32");
        rentAgain();
        JobView job = submit("true", Optional.empty());
        pass(60);
        assertThat(view(job).message().orElseThrow()).contains("cannot deliver", "out of loop devices");
        pass(300);
        assertThat(view(job).state()).isEqualTo(JobState.FAILED);
        assertThat(view(job).message().orElseThrow()).contains("out of loop devices");

        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
        pass(3 * HEARTBEAT_S);
        assertThat(lease().state()).isEqualTo(LeaseState.SETTLED);
        assertThat(lease().billed()).isZero();
        assertThat(lease().held()).isZero();
    }

    @Test
    void aSandboxThatCannotStartFailsTheTrialAndIsBilledOnceItWorks() throws IOException {
        String sandbox = Machine.isRoot() ? "unshare" : "bwrap";
        replace(sandbox, "echo 'no permission to create a namespace' >&2; exit 1");
        rentAgain();
        await(() -> lease().notes().getLast().text().contains("no permission to create a namespace"));
        pass(100);
        assertThat(lease().usedS()).isZero();
        assertThat(lease().releaseFee()).isZero();

        Files.delete(folder.resolve("bin").resolve(sandbox));
        await(() -> {
            now = now.plusSeconds(1);
            return lease().releaseFee().signum() > 0;
        });
        pass(HEARTBEAT_S);
        long beforeS = lease().usedS();
        pass(50);
        assertThat(lease().usedS()).isEqualTo(beforeS + 50);
    }

    @Test
    void aLeaseThatWorksAgainIsBilledWhileItsJobWaitsForTheVenue() throws IOException {
        String sandbox = Machine.isRoot() ? "unshare" : "bwrap";
        replace(sandbox, "echo 'no permission to create a namespace' >&2; exit 1");
        rentAgain();
        await(() -> lease().notes().getLast().text().contains("no permission to create a namespace"));
        submit("true", Optional.of(buyer.upload(new byte[] {1})));
        cycle();

        venueAnswers = false;
        Files.delete(folder.resolve("bin").resolve(sandbox));
        await(() -> {
            now = now.plusSeconds(1);
            return engine.runs().stream().anyMatch(run -> Integer.valueOf(0).equals(run.exitCode()));
        });
        pass(HEARTBEAT_S + 100);
        venueAnswers = true;
        pass(HEARTBEAT_S);

        assertThat(lease().usedS()).isGreaterThanOrEqualTo(100);
    }

    @Test
    void aClockThatIsAheadAndThenCorrectedLosesNoSecond() {
        // On a whole second both clocks are read exactly; otherwise the meter runs up to a second late.
        now = now.truncatedTo(ChronoUnit.SECONDS);
        agentAheadS = 90;
        pass(100);
        assertThat(lease().usedS()).isEqualTo(100);
        agentAheadS = -400;
        restartAgent();
        pass(100);
        assertThat(lease().usedS()).isEqualTo(200);
    }

    @Test
    void aJobThatEndedWhileTheAgentWasAwayDeliversItsResultAfterItsLease() {
        JobView job = submit("echo result", Optional.empty());
        await(() -> engine.runs().stream().anyMatch(run -> run.job().jobId() == job.jobId()));
        Poll.until("the job ends", () -> engine.runs().stream().allMatch(Run::hasEnded));
        now = now.plusSeconds(3_601);
        work();
        assertThat(view(job).state()).isEqualTo(JobState.CANCELLED);

        venueAnswers = false;
        restartAgent();
        await(() -> engine.held().isEmpty());
        venueAnswers = true;
        restartAgent();
        await(() -> view(job).state() == JobState.SUCCEEDED);
        assertThat(log(job)).asString().isEqualTo("result\n");
    }

    @Test
    void theEndOfAHugeLogArrivesAfterItsLeaseIsWiped() {
        JobView job = submit("echo start; head -c 300M /dev/zero; echo result", Optional.empty());
        await(() -> engine.runs().stream().anyMatch(run -> run.job().jobId() == job.jobId()));
        Poll.until("the job has ended", () -> engine.runs().stream().allMatch(Run::hasEnded));

        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
        await(() -> engine.held().isEmpty()
                && Disk.list(folder.resolve("leftovers")).isEmpty());

        assertThat(new String(log(job), StandardCharsets.UTF_8).replace("\0", ""))
                .isEqualTo("start\n\n[the middle of output beyond 16 MiB is not kept]\nresult\n");
    }
}
