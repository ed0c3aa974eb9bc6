package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.slurm.SlurmEngine;
import org.calx.provider.engine.slurm.SlurmSettings;
import org.calx.provider.internal.TrialImage;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Against real Slurm. {@code SlurmRentalTest} is the short case that runs on every commit. */
@Tag("long")
class SlurmEngineTest extends EngineConformance {
    private static ScriptedCluster cluster;
    private static Tools tools;

    @BeforeAll
    static void startCluster() throws IOException {
        cluster = ScriptedCluster.slurm();
        tools = Tools.system()
                .with("SLURM_CONF", cluster.folder().resolve("slurm.conf").toString());
    }

    @AfterAll
    static void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    Engine engine() {
        return new SlurmEngine(tools, folder.resolve("leases"), new SlurmSettings("calx", cluster.ready(), scratch()));
    }

    @Override
    String model() {
        return "H100";
    }

    @Override
    Slot slot() {
        return new Slot("n1", 2);
    }

    private static Path scratch() {
        return cluster.folder().resolve("scratch");
    }

    @Test
    void enrootRunsAPrivateImageAsItsRootAndLeavesNoLogin() throws IOException {
        assumeTrue(
                tools.find("enroot").isPresent() && tools.find("apptainer").isEmpty(),
                "needs Enroot with ENROOT_ALLOW_HTTP, and no Apptainer");
        Assignment lease = hold(slot());
        try (LocalRegistry registry = new LocalRegistry()) {
            Map<String, String> login = Map.of(
                    "CALX_REGISTRY_USERNAME", LocalRegistry.USER, "CALX_REGISTRY_PASSWORD", LocalRegistry.PASSWORD);
            for (String image : List.of(registry.publish(folder), TrialImage.NAME)) {
                Job job = job(
                        lease,
                        "job",
                        "echo kept >/etc/setup",
                        "cat /marker /etc/setup; echo $(id -u) $PWD $CALX_GPUS_PER_NODE",
                        login,
                        null);
                Poll.until("the engine takes the job", () -> engine().submit(lease, job, image));
                Poll.until("the job has ended", () -> engine().runs().stream()
                        .anyMatch(run -> run.job().equals(job.key()) && run.hasEnded()));

                assertThat(log(job))
                        .isEqualTo(
                                (TrialImage.NAME.equals(image) ? image : "the buyer's image") + "\nkept\n0 /work 2\n");
                assertThat(engine().inbox(job.key()).resolve("enroot/config")).isEmptyDirectory();
            }
        }
    }

    @Test
    void twoTenantsShareANodeWithoutReadingEachOtherOrTakingMoreGpus() {
        Assignment first = hold(slot());
        Assignment second = hold(slot());
        Job holder = job(first, "echo private > secret; id -u; sleep 600");
        submit(first, holder);
        Poll.until("the secret is written", () -> !log(holder).isEmpty());

        List<String> seen = output(second, """
                        set +e; id -u
                        cat %s/calx-%d/work/secret
                        squeue -h | wc -l
                        sbatch --partition=calx --qos=normal --account=calx-%d --wrap=true 2>&1 | grep -c Invalid
                        """.formatted(scratch(), first.leaseId(), first.leaseId()))
                .lines()
                .toList();

        assertThat(seen.get(0)).isNotIn("0", log(holder).strip());
        assertThat(seen.get(1)).endsWith("Permission denied");
        assertThat(seen.subList(2, 4)).containsExactly("1", "1");
        assertThat(tools.run("sacctmgr", "-nP", "show", "assoc", "account=calx-" + second.leaseId(), "format=GrpTRES"))
                .contains("gres/gpu=2");
        release(second.leaseId());
        assertThat(scratch().resolve("calx-" + second.leaseId())).doesNotExist();
    }

    @Test
    void aJobRunsOnEachNodeOfItsLease() {
        Assignment lease = hold(new Slot("n3", 8), new Slot("n2", 4));

        assertThat(output(
                                lease,
                                "echo $CALX_NODE_RANK $SLURMD_NODENAME $CUDA_VISIBLE_DEVICES $CALX_GPUS_PER_NODE $PET_NNODES $MASTER_ADDR")
                        .lines())
                .containsExactlyInAnyOrder("0 n2 0,1,2,3 4 2 127.0.0.1", "1 n3 0,1,2,3,4,5,6,7 8 2 127.0.0.1");
        assertThat(engine().runs()).singleElement().returns(12, Run::units);
    }

    @Test
    void aCancelledJobSavesItsCheckpointAfterItsOtherNodeHasStopped() {
        Assignment lease = hold(new Slot("n1", 8), new Slot("n2", 8));
        Job job = job(
                lease,
                "[ $NODE_RANK = 1 ] || trap 'sleep 3; echo saved; exit' TERM; echo started; while :; do sleep 0.1 || :; done");
        submit(lease, job);
        Poll.until("both nodes run", () -> log(job).equals("started\nstarted\n"));

        engine().cancel(job.key());

        assertThat(await(job, Run::hasEnded).state()).isEqualTo(Run.State.CANCELLED);
        assertThat(log(job)).contains("saved");
    }

    @Test
    void theJobWithTheHigherPriorityStartsFirst() {
        Assignment lease = hold(slot());
        Job blocker = job(lease, "sleep 600");
        submit(lease, blocker);
        await(blocker, run -> run.state() == Run.State.RUNNING);
        Job low = new Job(job(lease, "echo low >> order; cat order").order(), null, 2_200_000_000L);
        submit(lease, low);
        submit(lease, new Job(job(lease, "echo high >> order").order(), null, 2_200_000_001L));

        engine().cancel(blocker.key());

        await(low, Run::hasEnded);
        assertThat(log(low)).isEqualTo("high\nlow\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3"})
    void threadsAndSpecialisedCoresOrMemoryLeaveRoomForAWholeNodeAndForTwoHalves(String node) {
        Assignment whole = hold(new Slot(node, 8));
        assertThat(output(whole, "echo $CUDA_VISIBLE_DEVICES")).isEqualTo("0,1,2,3,4,5,6,7\n");
        release(whole.leaseId());

        Assignment first = hold(new Slot(node, 4));
        Job holder = job(first, "sleep 600");
        submit(first, holder);
        await(holder, run -> run.state() == Run.State.RUNNING);
        assertThat(output(hold(new Slot(node, 4)), "echo $CUDA_VISIBLE_DEVICES"))
                .isEqualTo("4,5,6,7\n");
    }

    @Test
    void theAgentsLimitOfLockedMemoryIsNotTheJobs() throws IOException {
        Path sbatch =
                Files.writeString(folder.resolve("sbatch"), "#!/bin/sh\nulimit -Sl 4\nexec /usr/bin/sbatch \"$@\"\n");
        Disk.folder(folder, "rwxr-xr-x");
        Files.setPosixFilePermissions(sbatch, PosixFilePermissions.fromString("rwxr-xr-x"));
        Tools before = tools;
        tools = tools.with("PATH", folder + ":" + System.getenv("PATH"));
        try {
            assertThat(output(hold(slot()), "ulimit -l")).matches("(\\d\\d+|unlimited)\n");
        } finally {
            tools = before;
        }
    }

    @Test
    void noListOfCoreCountsGoesToAVersionThatRejectsIt() throws IOException {
        Path scontrol = Files.writeString(folder.resolve("scontrol"), """
                #!/bin/sh
                case "$*" in --version) echo slurm 23.11.4; exit;; *CoreCnt=*,*) exit 1;; esac
                exec /usr/bin/scontrol "$@"
                """);
        assertThat(scontrol.toFile().setExecutable(true)).isTrue();
        Tools before = tools;
        tools = tools.with("PATH", folder + ":" + System.getenv("PATH"));
        try {
            assertThat(output(hold(new Slot("n3", 8), new Slot("n2", 4)), "echo $SLURMD_NODENAME")
                            .lines())
                    .containsExactlyInAnyOrder("n2", "n3");
        } finally {
            tools = before;
        }
    }

    @Test
    void aCancelledJobSavesItsOutputs() throws IOException {
        assertACancelledJobSavesItsOutputs();
    }
}
