package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two tenants with a core, 64 MiB and 40 processes each. */
class LocalEngineTest extends EngineConformance {
    private final Machine machine = new Machine(Machine.detect(2).cores(), List.of(), 128, 40);

    private long diskBytes;

    @Override
    Engine engine() {
        return new LocalEngine(tools(), folder.resolve("leases"), machine, diskBytes);
    }

    Tools tools() {
        return Tools.system().with("AGENT_SECRET", "hunter2");
    }

    @Override
    String model() {
        return Enrolment.CPU;
    }

    @Override
    Slot slot() {
        return new Slot(LocalEngine.NODE, 1);
    }

    @BeforeEach
    void assumeIsolation() {
        assumeTrue(machine.cores().size() == 2, "needs a processor with two cores");
        for (Check check : engine().checks()) {
            assumeTrue(check.status() != Check.Status.FAIL, "this machine cannot isolate tenants: " + check.toText());
        }
    }

    @Test
    void aJobsCpuTimeIncludesItsEndedProcesses() {
        Assignment lease = hold(slot());
        Job job = job(lease, "(ulimit -t 1; while :; do :; done) || echo spent; sleep 613");
        submit(lease, job);
        Poll.slowlyUntil("the loop has used its CPU second", () -> log(job).contains("spent\n"));

        assertThat(engine().cpuMs(job.key()).orElseThrow()).isGreaterThan(500);
    }

    @Test
    void aJobsMemoryIsThatOfAllItsProcesses() {
        Assignment lease = hold(slot());
        String holder = "(x=$(head -c 8388608 /dev/zero | tr '\\0' x); echo full; sleep 613; echo $x) & ";
        Job job = job(lease, holder + holder + "wait");
        submit(lease, job);
        Poll.slowlyUntil("both have their 8 MiB", () -> log(job).contains("full\nfull\n"));

        assertThat(engine().footprint(job.key()).orElseThrow().memoryMib()).isBetween(16L, 64L);
    }

    @Test
    void aTenantSeesNothingOfAnotherOrOfTheHost() throws IOException {
        Assignment first = hold(slot());
        Assignment second = hold(slot());
        Job holder =
                job(first, "id -u; echo private | tee first-secret /tmp/first-secret /dev/shm/first-secret; sleep 612");
        submit(first, holder);
        Poll.until("the secret is written", () -> log(holder).contains("private"));

        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String seen = output(second, """
                    set +e; id -u
                    echo "files: $(find /work /tmp /dev/shm /calx -name first-secret)$(ls -d /home /root /sys/fs %s 2>/dev/null)"
                    echo "processes: $(cat /proc/[0-9]*/cmdline | grep -ac 'sleep.61[2]')"
                    echo "agent's variables: $(cat /proc/[0-9]*/environ 2>/dev/null | grep -ac hunter2)"
                    grep -E '^(CapEff|NoNewPrivs)' /proc/self/status | tr -d '\\t'
                    (: <>/dev/tcp/127.0.0.1/%d) 2>/dev/null; echo "connect: $?"
                    touch /usr/calx-test /calx/calx-test 2>&1 | grep -c Read-only
                    """.formatted(folder, server.getLocalPort()));

            List<String> lines = seen.lines().toList();
            assertThat(lines.getFirst())
                    .isNotIn("0", log(holder).lines().findFirst().orElseThrow());
            assertThat(lines.subList(1, lines.size()))
                    .containsExactly(
                            "files: ",
                            "processes: 0",
                            "agent's variables: 0",
                            "CapEff:0000000000000000",
                            "NoNewPrivs:1",
                            "connect: 1",
                            "2");
        }
    }

    @Test
    void aGreedyTenantHitsItsOwnLimitsWhileAnotherWorks() {
        Assignment greedy = hold(slot());
        Assignment modest = hold(slot());
        String cores = "taskset -c " + machine.cores().getFirst() + ","
                + machine.cores().getLast() + " grep Cpus_allowed_list /proc/self/status";
        Job neighbour = job(modest, cores + "; sleep 600");
        submit(modest, neighbour);

        assertThat(output(greedy, cores)).endsWith("\t" + machine.cores().getFirst() + "\n");
        assertThat(output(greedy, "set +e; dd if=/dev/zero of=/dev/null bs=200M count=1; echo status $?"))
                .contains("status 137");
        assertThat(output(greedy, "exec sh -c 'for i in $(seq 100); do sleep 600 & done'"))
                .containsIgnoringCase("fork");
        assertThat(output(greedy, "e=$(head -c 40M /dev/zero 2>&1 >big) || rm big; echo $e"))
                .contains("No space left");

        Poll.until("the neighbour has written", () -> !log(neighbour).isEmpty());
        assertThat(log(neighbour)).endsWith("\t" + machine.cores().getLast() + "\n");
        assertThat(await(neighbour, _ -> true).state()).isEqualTo(Run.State.RUNNING);
        assertThatThrownBy(() -> hold(slot())).isInstanceOf(ToolException.class).hasMessageContaining("0 are free");
    }

    @Test
    void filesLastAsLongAsTheLeaseAndWipingFollowsNoLink() throws IOException {
        Files.writeString(folder.resolve("hosts-file"), "kept");
        Assignment first = hold(slot());
        output(first, "echo data > result; ln -s " + folder + " link; mkdir -m 0 closed");
        assertThat(output(first, "cat result")).isEqualTo("data\n");

        release(first.leaseId());

        assertThat(folder.resolve("leases")).isEmptyDirectory();
        assertThat(folder.resolve("hosts-file")).hasContent("kept");
        assertThat(output(hold(slot()), "ls -A")).isEmpty();
    }

    @Test
    void aJobFindsItsUserItsHostAndTheDriversFiles() {
        assertThat(output(hold(slot()), "echo $USER $(whoami) $(getent hosts calx); ls -d /sys/module"))
                .isEqualTo("calx calx 127.0.0.1 localhost calx\n/sys/module\n");
    }

    @Test
    void aLeaseOnADiskHoldsMoreThanItsMemoryAndNoMoreThanItsShare() {
        diskBytes = 256 << 20;
        assumeTrue(
                engine().checks().stream()
                        .anyMatch(check -> "disk".equals(check.name()) && check.status() == Check.Status.PASS),
                "cannot mount a disk image: needs loop devices and e2fsprogs");
        String fill = "fallocate -l 100M first && echo fits; cat /dev/zero >second || seq 5000";
        assertThat(output(hold(slot()), fill))
                .startsWith("fits")
                .contains("No space left")
                .endsWith("\n5000\n");
    }

    @Test
    void aLongLogTakesLittleOfTheMachinesDisk() {
        Assignment lease = hold(slot());
        Job job = job(lease, "echo start; head -c 100M /dev/zero; echo result");
        submit(lease, job);
        await(job, Run::hasEnded);

        String file = engine().logFile(job.key()).orElseThrow().path().toString();
        assertThat(Long.parseLong(Tools.system().run("du", "-m", file).split("\t")[0]))
                .isLessThan(50);
        assertThat(log(job)).startsWith("start\n");
        assertThat(engine().log(job.key(), "start\n".length() + (100 << 20), 100))
                .asString()
                .isEqualTo("result\n");
    }

    @Test
    void anEndedJobsVariablesLeaveTheDiskBeforeItsLeaseDoes() {
        Assignment lease = hold(slot());
        Job job = job(lease, "job", "", "echo ${#TOKEN}", Map.of("TOKEN", "hf_private"), null);
        submit(lease, job);
        await(job, Run::hasEnded);
        List<String> search = List.of("grep", "-rl", "hf_private", folder.toString());
        assertThat(Tools.system().attempt(search, "").text()).isNotEmpty();

        engine().clear(job.key());

        assertThat(Tools.system().attempt(search, "").text()).isEmpty();
        assertThat(log(job)).isEqualTo("10\n");
    }

    @Test
    void aSkyPilotScriptFindsItsJobsNumber() {
        Assignment lease = hold(slot());
        Job job = job(lease, "echo $SKYPILOT_TASK_ID $SKYPILOT_SETUP_NODE_RANK");
        submit(lease, job);
        await(job, Run::hasEnded);
        assertThat(log(job)).isEqualTo("calx-" + job.key().jobId() + " 0\n");
    }

    @Test
    void aCancelledJobSavesItsOutputs() throws IOException {
        assertACancelledJobSavesItsOutputs();
    }
}
