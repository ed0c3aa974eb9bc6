package org.calx.provider.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.TrialImage;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs across two servers, without a venue. */
class ClusterEngineTest {
    /** The first node answers with its lease's word, which the second prints. */
    private static final String GREET = """
        [ $NODE_RANK = 0 ] || { until cat </dev/tcp/$MASTER_ADDR/7000; do sleep 1; done 2>/dev/null; exit; }
        perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 7000, Listen => 1); $s->accept->print("%s") while 1'
        """;

    @TempDir
    private Path folder;

    private Tools tools = Tools.system();
    private final Machine machine = new Machine(Machine.detect(2).cores(), List.of(), 1024, 200);

    @BeforeEach
    void requireNamespaces() {
        assumeTrue(
                Machine.isRoot()
                        && machine.cores().size() == 2
                        && tools.find("bridge").isPresent(),
                "needs root, two cores and iproute2");
        assumeTrue(
                tools.attempt(List.of("unshare --net ip link add type vxlan id 1".split(" ")), "")
                                .status()
                        == 0,
                "needs VXLAN");
    }

    @Test
    void twoTenantsHaveTheSameAddressesAndReachOnlyTheirOwnNodes() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            for (long leaseId = 1; leaseId <= 2; leaseId++) {
                Job job = job(leaseId, GREET.formatted("word " + leaseId));
                submit(engine, hold(engine, leaseId, 1), job, null);
                Poll.slowlyUntil(
                        "an answer",
                        () -> !engine.runs().isEmpty() && !log(engine, job).isEmpty());
                assertThat(log(engine, job)).isEqualTo("word " + leaseId);
            }
        });
    }

    @Test
    void aJobStartsOnAllNodesOrNoneAndEndsWithItsFirstFailure() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Assignment lease = hold(engine, 1, 1);
            Job abandoned = job(1, "touch ran");
            engine.drain(TwoServers.NODES.getLast(), "repair");
            Path started = folder.resolve(
                    TwoServers.NODES.getFirst() + "/leases/1/" + abandoned.key().name() + "/start");
            Poll.slowlyUntil(
                    "the first node is ready", () -> !engine.submit(lease, abandoned) && Files.exists(started));
            assertThat(engine.runs()).isEmpty();
            engine.resume(TwoServers.NODES.getLast());

            String command = "[ $NODE_RANK = 0 ] || exec sleep infinity; ls; echo $CALX_NODE_IPS; exit 3";
            Job job = new Job(new JobOrder(2, 1, 1, "job", "", command, Map.of(), 0, "", 0), null, 0);
            submit(engine, lease, job, null);

            Engine restarted = head.get();
            assertThat(awaitEnd(restarted)).returns(3, Run::exitCode).returns(2, Run::units);
            assertThat(log(restarted, job)).startsWith("10.0.4.1 10.0.4.2\n");
        });
    }

    @Test
    void eachNodeHasItsOwnNameAndAddress() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Job job = job(1, "echo $(getent hosts $(uname -n)) knows $(getent hosts node-$((1 - NODE_RANK)))");
            submit(engine, hold(engine, 1, 1), job, null);
            awaitEnd(engine);
            assertThat(log(engine, job).lines())
                    .containsExactlyInAnyOrder(
                            "10.0.4.1 node-0 knows 10.0.4.2 node-1", "10.0.4.2 node-1 knows 10.0.4.1 node-0");
        });
    }

    @Test
    void everyRanksFilesAreSavedAndTheLossOfOneRanksIsReported() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Assignment lease = hold(engine, 1, 1);
            Job job = job(
                    1, "mkdir out; echo weights $NODE_RANK >out/$NODE_RANK.pt; echo cache $NODE_RANK >data/$NODE_RANK");
            Disk.write(engine.inbox(job.key()).resolve("outputs"), "out\n");
            Disk.write(engine.inbox(job.key()).resolve("volumes"), "models data\n");
            submit(engine, lease, job, null);
            assertThat(awaitEnd(engine).exitCode()).as(() -> log(engine, job)).isZero();

            assertThat(contents(engine, job, 0)).isEqualTo("weights 0\nweights 1\n");
            assertThat(contents(engine, job, 0, "--running=")).isEqualTo("weights 0\nweights 1\n");
            assertThat(contents(engine, job, 0, "data")).isEqualTo("cache 0\ncache 1\n");

            try (Server second = new Server(TwoServers.NODES.getLast() + ":7400", folder.resolve("key"))) {
                assertThat(second.jobs.release(1)).isTrue();
            }
            assertThat(contents(engine, job, 2)).isEqualTo("weights 0\n");
        });
    }

    @Test
    void theSurvivorsOfALostNodeDoNotReplaceTheLastCheckpoint() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Assignment lease = hold(engine, 1, 1);
            Job job = job(1, "mkdir out; echo $NODE_RANK | tee out/$NODE_RANK.log; exec sleep infinity");
            Disk.write(engine.inbox(job.key()).resolve("outputs"), "out\n");
            submit(engine, lease, job, null);
            Poll.slowlyUntil(
                    "a checkpoint of both ranks",
                    () -> !engine.runs().isEmpty()
                            && log(engine, job).lines().count() == 2
                            && "0\n1\n".equals(contents(engine, job, 0, "--running=")));

            try (Server second = new Server(TwoServers.NODES.getLast() + ":7400", folder.resolve("key"))) {
                Poll.slowlyUntil("rank 1 is gone", () -> second.jobs.release(1));
            }
            assertThat(awaitEnd(engine).state()).isEqualTo(Run.State.LOST);
            assertThat(contents(engine, job, 0)).isEmpty();
        });
    }

    @Test
    void aServerJoinsWhileAnotherWorksAndOneThatLeavesCountsAsLost() throws Exception {
        TwoServers.run(tools, folder, machine, head -> {
            ClusterEngine engine = (ClusterEngine) head.get();
            Function<List<String>, ClusterSettings> only = nodes -> new ClusterSettings(
                    nodes.stream().map(node -> node + ":7400").toList(), folder.resolve("key"), "head", Set.of());
            String first = TwoServers.NODES.getFirst();
            engine.follow(only.apply(List.of(first)));
            Assignment lease = new Assignment(
                    1, "tenant", Enrolment.CPU, List.of(new Slot(first, 1)), 0, Long.MAX_VALUE, false, Metering.JOB);
            engine.hold(lease);
            submit(engine, lease, job(1, "exec sleep infinity"), null);
            Poll.slowlyUntil("it runs", () -> engine.runs().getFirst().state() == Run.State.RUNNING);

            assertThat(engine.follow(only.apply(TwoServers.NODES))).isTrue();
            assertThat(engine.nodes()).map(Engine.Node::name).isEqualTo(TwoServers.NODES);
            assertThat(engine.runs().getFirst().state()).isEqualTo(Run.State.RUNNING);
            assertThat(TwoServers.NODES).filteredOn(engine::isRented).containsExactly(first);

            engine.follow(only.apply(List.of(TwoServers.NODES.getLast())));
            assertThat(awaitEnd(engine).state()).isEqualTo(Run.State.LOST);
        });
    }

    /** The contents of all files in a packer's archive. */
    private String contents(Engine engine, Job job, int exitCode, String... arguments) {
        ProcessBuilder command = engine.packer(job.key());
        command.command().addAll(List.of(arguments));
        try {
            Process packer = RemotePacker.start(command);
            Path tar = Files.write(
                    folder.resolve("packed.tar"), packer.getInputStream().readAllBytes());
            String note = new String(packer.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(packer.onExit().join().exitValue()).as(note).isEqualTo(exitCode);
            return Files.size(tar) == 0 ? "" : tools.run("tar", "-xOf", tar.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The adapters are null devices. */
    private void createAdapters() {
        tools.run(List.of("sh", "-es", folder.toString()), """
            cd "$1"; chmod 755 .; mkdir -p dev/infiniband
            for device in uverbs0 uverbs1 umad0; do mknod -m 666 dev/infiniband/$device c 1 3; done
            for pair in 0=InfiniBand 1=Ethernet; do
              verbs=sys/class/infiniband_verbs/uverbs${pair%=*} port=sys/class/infiniband/mlx${pair%=*}/ports/1
              mkdir -p $verbs $port; echo mlx${pair%=*} >$verbs/ibdev; echo ${pair#*=} >$port/link_layer
              mkdir -p $port/gid_attrs/ndevs; echo eth0 >$port/gid_attrs/ndevs/0
            done
            """);
    }

    @Test
    void wholeNodesHaveTheirInfiniBandDevicesAndRoceIfAllowed() throws Exception {
        createAdapters();
        TwoServers.run(tools.with("CALX_DRIVER_ROOT", folder.toString()), folder, machine, head -> {
            Engine engine = head.get();
            Job job = job(1, "ls /dev/infiniband");
            submit(engine, hold(engine, 1, 2), job, null);
            awaitEnd(engine);
            assertThat(log(engine, job)).isEqualTo("uverbs0\nuverbs0\n");

            engine.release(1);
            TwoServers.NODES.forEach(
                    node -> new RdmaAdapters(tools.with("CALX_DRIVER_ROOT", folder.toString()), folder.resolve(node))
                            .allowRoce(true));
            Job roce = job(2, """
                [ $NODE_RANK = 0 ] || exit 0
                ls /dev/infiniband
                timeout 2 bash -c ': </dev/tcp/100.64.0.2/7000' || echo "TCP ends with $?"
                awk '$1 == "100.64.0.2" && $3 == "0x2" { print "ARP works on", $6 }' /proc/net/arp
                """);
            submit(engine, hold(engine, 2, 2), roce, null);
            awaitEnd(engine);
            assertThat(log(engine, roce)).isEqualTo("uverbs0\nuverbs1\nTCP ends with 124\nARP works on roce0\n");
        });
    }

    @Test
    void idleConnectionsAreBoundedAndDoNotKeepTheHeadOut() throws Exception {
        List<SocketChannel> idle = new ArrayList<>();
        TwoServers.run(tools, folder, machine, head -> assertThatCode(() -> {
                    while (idle.size() < ServerListener.MAX_HANDSHAKES) {
                        idle.add(SocketChannel.open(ClusterSettings.address(TwoServers.NODES.getFirst() + ":7400")));
                    }
                    assertThat(head.get().nodes())
                            .map(Engine.Node::availability)
                            .containsOnly(Engine.Availability.UP);
                    idle.getFirst().configureBlocking(false);
                    assertThat(idle.getFirst().read(ByteBuffer.allocate(1)))
                            .as("the oldest has been closed")
                            .isEqualTo(-1);
                })
                .doesNotThrowAnyException());
        for (SocketChannel channel : idle) {
            channel.close();
        }
    }

    @Test
    void containersHaveRanksAndTheNetwork() throws Exception {
        assumeTrue(
                new LocalEngine(tools, folder.resolve("leases"), machine)
                        .features()
                        .contains(Syncing.IMAGE),
                "needs Podman");
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Assignment lease = hold(engine, 1, 1);
            Job job = job(1, """
                read -r own </proc/sys/kernel/hostname
                while read -r address name _; do [ "$name" != $own ] || found=$found$address; done </etc/hosts
                echo $NODE_RANK $own $found /sys/class/net/c* $PET_RDZV_CONF
                mkdir out; echo $NODE_RANK >out/$NODE_RANK
                """);
            Disk.write(engine.inbox(job.key()).resolve("outputs"), "out\n");
            submit(engine, lease, job, TrialImage.NAME);
            awaitEnd(engine);
            assertThat(contents(engine, job, 0)).isEqualTo("0\n1\n");
            assertThat(log(engine, job).lines())
                    .containsExactlyInAnyOrder(
                            "0 node-0 10.0.4.1 /sys/class/net/calx0 is_host=1",
                            "1 node-1 10.0.4.2 /sys/class/net/calx0");
        });
    }

    @Test
    void aContainerWithAdaptersHasTheLibrariesForVerbs() throws Exception {
        assumeTrue(
                VerbsLibraries.areIn(Path.of("/")) && tools.find("podman").isPresent(),
                "needs Podman and ibverbs-providers");
        createAdapters();
        TwoServers.run(tools.with("CALX_DRIVER_ROOT", folder.toString()), folder, machine, head -> {
            Engine engine = head.get();
            // The loader fails, or complains, unless it finds the library and all that it needs.
            Job job = job(1, "LD_PRELOAD=libibverbs.so.1 /bin/sh -c 'echo /dev/infiniband/* /etc/libibverbs.d/mlx5*'");
            submit(engine, hold(engine, 1, 2), job, TrialImage.NAME);
            awaitEnd(engine);
            assertThat(log(engine, job)).isEqualTo("/dev/infiniband/uverbs0 /etc/libibverbs.d/mlx5.driver\n".repeat(2));
        });
    }

    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void twoGuestsExchangeDataByRdmaVerbs() throws Exception {
        assumeTrue(tools.find("apt-get").isPresent(), "needs Debian");
        tools = new Tools(tools.environment(), Duration.ofMinutes(10));
        tools = tools.with(
                "CALX_GUEST_ROOT",
                tools.run(Launcher.root()
                                .resolve("testing/compute/guest-kernel.sh")
                                .toString())
                        .strip());
        TwoServers.NODES.forEach(node -> new Hypervisor(tools, Disk.folder(folder.resolve(node), "rwx------"))
                .choose(Hypervisor.Mode.KVM_OR_EMULATION));
        TwoServers.run(tools, folder, machine, head -> {
            Engine engine = head.get();
            Job job = job(1, """
                export RDMAV_DRIVERS=rxe
                [ $NODE_RANK = 1 ] || exec ibv_rc_pingpong -g 1 -n 20 -e -c
                until ibv_rc_pingpong -g 1 -n 20 -e -c $MASTER_ADDR; do sleep 2; done
                """);
            submit(engine, hold(engine, 1, 2), job, null);
            assertThat(awaitEnd(engine).exitCode()).as(() -> log(engine, job)).isZero();
            assertThat(log(engine, job).lines())
                    .filteredOn(line -> line.startsWith("20 iters"))
                    .hasSize(2);
            assertThat(log(engine, job)).doesNotContain("invalid data");
        });
    }

    private static Assignment hold(Engine engine, long leaseId, int cores) {
        List<Slot> slots =
                TwoServers.NODES.stream().map(node -> new Slot(node, cores)).toList();
        Assignment lease = new Assignment(
                leaseId, "tenant" + leaseId, Enrolment.CPU, slots, 0, Long.MAX_VALUE, false, Metering.JOB);
        engine.hold(lease);
        return lease;
    }

    private static Job job(long leaseId, String command) {
        return new Job(new JobOrder(1, 1, leaseId, "job", "", command, Map.of(), 0, "", 0), null, 0);
    }

    private static void submit(Engine engine, Assignment lease, Job job, String image) {
        Poll.slowlyUntil("all nodes have the job", () -> engine.submit(lease, job, image));
    }

    private static Run awaitEnd(Engine engine) {
        Poll.slowlyUntil("the job has ended", () -> engine.runs().getFirst().hasEnded());
        return engine.runs().getFirst();
    }

    private static String log(Engine engine, Job job) {
        return new String(engine.log(job.key(), 0, 10_000), StandardCharsets.UTF_8);
    }
}
