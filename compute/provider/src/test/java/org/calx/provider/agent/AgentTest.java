package org.calx.provider.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.Work.JobState;
import org.calx.provider.Disk;
import org.calx.provider.engine.Engine;
import org.junit.jupiter.api.Test;

/** Jobs and leases on an engine that works. */
class AgentTest extends AgentTestBase {
    @Test
    void jobsRunInOrderWithTheirFolderAndWholeOutputThoughTheAgentRestartsInEveryCycle() throws IOException {
        byte[] data = new byte[1_200_000];
        new Random(1).nextBytes(data);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("data"));
            zip.write(data);
        }
        JobView first = submit("echo run >> runs; cat data", Optional.of(buyer.upload(archive.toByteArray())));
        JobView broken = submit("true", Optional.of(buyer.upload("no archive".getBytes(UTF_8))));
        JobView last = submit("cat runs; exit 4", Optional.empty());

        await(() -> {
            restartAgent();
            return List.of(first, broken, last).stream()
                    .allMatch(job -> view(job).state().isFinal());
        });

        assertThat(log(first)).isEqualTo(data);
        assertThat(view(first).state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(view(broken).message()).contains("the folder's archive is damaged");
        assertThat(log(last)).asString().isEqualTo("run\n");
        assertThat(view(last).exitCode()).contains(4);
    }

    @Test
    void aJobWithAShortLimitGoesFirstAndIsStoppedAtItsLimit() {
        JobView unlimited = submit("cat first", Optional.empty());
        JobView limited =
                submit("echo limited > first; echo started; tail -f /dev/null", Optional.empty(), Optional.of(30L));
        await(() -> log(limited).length > 0);
        assertThat(view(unlimited).state()).isEqualTo(JobState.QUEUED);

        pass(30);
        await(() -> view(unlimited).state().isFinal());

        assertThat(view(limited).state()).isEqualTo(JobState.FAILED);
        assertThat(view(limited).message())
                .hasValueSatisfying(text -> assertThat(text).contains("time limit"));
        assertThat(log(unlimited)).asString().isEqualTo("limited\n");
    }

    @Test
    void aFaultStopsTheBillAndDrainsTheNodeUntilItIsResumed() throws IOException {
        pass(100);
        Files.writeString(
                folder.resolve("local/kernel.log"),
                "[9.0] NVRM: Xid (PCI:0000:3b:00): 79, GPU has fallen off the bus.\n");
        pass(50);
        Files.delete(folder.resolve("local/kernel.log"));
        restartAgent();
        pass(50);

        assertThat(engine.nodes().getFirst().reason()).contains("Xid 79");
        assertThat(buyer.lease(lease.leaseId()).usedS()).isEqualTo(100);

        Disk.write(Disk.folder(Nodes.resumeRequests(folder), "rwx------").resolve("local"), "");
        cycle();
        pass(30);
        assertThat(engine.nodes().getFirst().availability()).isEqualTo(Engine.Availability.UP);
        assertThat(buyer.lease(lease.leaseId()).usedS()).isEqualTo(100 + 30);
    }

    @Test
    void aLeaseEndsOnTimeWithoutTheVenueAndIsPaidLater() {
        JobView job = submit("echo started; sleep 600", Optional.empty());
        await(() -> log(job).length > 0);
        venueAnswers = false;
        restartAgent();

        for (int minute = 0; minute < 61; minute++) {
            now = now.plusSeconds(60);
            agent.cycle();
        }
        await(() -> engine.held().isEmpty());
        venueAnswers = true;
        restartAgent();
        pass(60);

        assertThat(buyer.lease(lease.leaseId()))
                .returns(LeaseState.SETTLED, LeaseView::state)
                .returns(3_600L, LeaseView::usedS);
        assertThat(buyer.lease(lease.leaseId()).billed()).isEqualByComparingTo("3.60");
    }

    @Test
    void releasingALeaseEndsItsJobAndWipesIt() {
        JobView job = submit("echo started; sleep 600", Optional.empty());
        await(() -> log(job).length > 0);

        buyer.call("release", new LeaseId(lease.leaseId()), LeaseView.class);

        await(() -> engine.held().isEmpty());
        assertThat(view(job).state()).isEqualTo(JobState.CANCELLED);
        assertThat(folder.resolve("leases")).isEmptyDirectory();
    }

    @Test
    void aLeaseThatHasBegunStaysWhenTheEstimateOfTheVenuesTimeStepsBack() {
        agentAheadS = -2;
        cycle();
        assertThat(now.getEpochSecond() + agentAheadS).isLessThan(lease.startS());
        assertThat(engine.held()).containsExactly(lease.leaseId());
    }
}
