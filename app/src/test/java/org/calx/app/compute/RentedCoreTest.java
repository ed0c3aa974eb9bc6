package org.calx.app.compute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.LeaseId;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.SshCommands;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.JobState;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A buyer's commands on a venue of {@code calx up}, whose only provider sells a core of this machine. */
class RentedCoreTest extends RentedCoreTestBase {
    @Test
    void aLargePieceWithAnOldTicketIsRejectedSoThatItsSenderGetsANewOne() {
        assertThat(rpc.exchange("pieces/" + "0".repeat(64), "expired", new byte[8 << 20])
                        .status())
                .isEqualTo(403);
    }

    @Test
    void aJobGetsItsFolderAndItsSecretAndReturnsItsOutputs() throws IOException {
        String token = "hf_" + UUID.randomUUID();
        byte[] data = new byte[9 << 20];
        new Random(1).nextBytes(data);
        Files.write(Files.createDirectories(home.resolve("src/cache")).resolveSibling("data.bin"), data);
        Files.writeString(home.resolve("src/.gitignore"), "cache/\n*.log\n");
        Files.writeString(home.resolve("src/cache/big"), "ignored");
        Files.writeString(home.resolve("src/old.log"), "ignored");
        Files.createSymbolicLink(home.resolve("src/link"), Path.of("data.bin"));
        Path script = Files.writeString(
                home.resolve("src/train.sh"),
                "#!/bin/sh\nmkdir model; cp link model/weights; echo $(ls) $TOKEN ${#TOKEN} $RATE\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        String file =
                "resources: {cores: 1}\nfolder: src\nsecrets: [TOKEN]\nenv: {RATE: 1}\ncommand: ./train.sh\noutputs: [model]\n";

        assertThat(run(file, Map.of("TOKEN", token), "TOKEN", "RATE=0.10"))
                .as("%s", err)
                .isZero();
        assertThat(out.toString(UTF_8))
                .isEqualTo("data.bin link model train.sh " + "*".repeat(token.length()) + " " + token.length()
                        + " 0.10\n");
        long job = lastJob();
        commands().outputs(job, Optional.of(home.resolve("results")), true);
        assertThat(home.resolve("results/model/weights")).hasBinaryContent(data);
        assertThatThrownBy(() -> commands().outputs(job, Optional.of(home), false))
                .hasMessageContaining("they were deleted");
        for (Path store : Disk.list(venue.folder().resolve("services")).stream()
                .filter(each -> each.toString().contains("grid.db"))
                .toList()) {
            assertThat(Files.readString(store, StandardCharsets.ISO_8859_1).contains(token))
                    .as("the secret is in %s", store)
                    .isFalse();
        }

        assertThat(uploadedBytes.getAndSet(0)).isGreaterThan(data.length);
        Files.writeString(script, "#!/bin/sh\nexit 3\n");
        assertThat(run(file, Map.of("TOKEN", token), "TOKEN")).isEqualTo(3);
        assertThat(uploadedBytes.get())
                .as("the unchanged data is not sent again")
                .isLessThan(1 << 20);
        assertThat(err.toString(UTF_8)).contains("the job left no model");
    }

    @Test
    void aRetryGetsReadOnlyOutputsAndASecretsLinesAreMasked() throws IOException {
        String file = """
        resources: {cores: 1, hours: 1}
        secrets: [KEY]
        retries: 1
        outputs: [out]
        command: test -e out || { mkdir out; echo $KEY > out/file; chmod -R a-w out; exit 1; }; cat out/file
        """;

        assertThat(run(file, Map.of("KEY", "line-one\nline-two \n"), "KEY"))
                .as("%s", err)
                .isZero();
        assertThat(out.toString(UTF_8)).endsWith("******** ********\n");
    }

    @Test
    void aSweepRetriesRerunsItsFailureAndIsFetchedAtOnce() throws IOException {
        buyer.call("set_secret", Map.of("variable", "STORED", "value", "hf_stored"), JsonNode.class);
        String file = """
        resources: {cores: 1, hours: 1}
        array: {RUNS: [1, 3]}
        secrets: [STORED]
        outputs: [runs]
        command: echo ${#STORED} >>runs; test $(wc -l <runs) = $RUNS
        """;
        assertThat(run(file, Map.of())).as("%s", err).isOne();
        long array = lastJob() - 1;

        Path patient = Files.writeString(home.resolve("job.yaml"), file + "retries: 2");
        JobCommands.Options options =
                new JobCommands.Options(Optional.empty(), Optional.empty(), List.of(), Map.of(), false);
        assertThat(commands().withRerun(Optional.of(array)).run(patient, options))
                .as("%s", err)
                .isZero();

        assertThat(commands().arrayOutputs(array, Optional.of(home.resolve("all")), false))
                .isZero();
        assertThat(home.resolve("all/0/runs")).hasContent("9");
        assertThat(home.resolve("all/1/runs")).hasContent("9\n9\n9");
    }

    @Test
    void aPreemptedSkyPilotTaskSavesItsCheckpointAndGoesOnFromIt() throws IOException {
        String file = """
                resources: {cpus: 1+, use_spot: true}
                outputs: [step]
                run: |
                  [ ! -f step ] || { echo "resumed from $(cat step) as rank $SKYPILOT_NODE_RANK"; exit 0; }
                  trap 'echo 41 > step; exit 1' TERM
                  echo training
                  while :; do sleep 0.1; done
                """;
        commands()
                .run(
                        Files.writeString(home.resolve("job.yaml"), file),
                        new JobCommands.Options(Optional.empty(), Optional.empty(), List.of(), Map.of(), true));
        long job = lastJob();
        Poll.slowlyUntil("it trains", () -> log(job).contains("training"));

        Demand firm = Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.STANDARD);
        // The buyer's own lease would pay for the job, and so preempt nothing.
        try (HttpRpc rivalRpc = account("rival")) {
            BuyerClient rival = new BuyerClient(rivalRpc, Poll::idleSlowly);
            LeaseView lease = rival.rent(firm, rival.quote(firm));
            try {
                Poll.slowlyUntil(
                        "the checkpoint is at the venue",
                        () -> buyer.status(job).outputs().isPresent());
                assertThat(buyer.status(job).job().message().orElseThrow()).startsWith("preempted");
            } finally {
                rival.call("release", new LeaseId(lease.leaseId()), LeaseView.class);
            }
        }

        assertThat(buyer.logs(job, true, _ -> {}))
                .returns(JobState.SUCCEEDED, JobView::state)
                .returns(2, JobView::attempt);
        assertThat(log(job)).endsWith("resumed from 41 as rank 0\n");
    }

    @Test
    void aVolumeOutlivesItsJobsUntilItIsDeleted() throws IOException {
        String file = "resources: {cores: 1}\nvolumes: {%1$s: notes}\ncommand: echo %1$s >> %1$s/seen; cat %1$s/seen";

        assertThat(run(file.formatted("here"), Map.of())).as("%s%s", out, err).isZero();
        assertThat(run(file.formatted("there"), Map.of())).isZero();

        assertThat(out.toString(UTF_8)).isEqualTo("here\nthere\n");
        commands().volumes(Optional.of("notes"));
        assertThat(out.toString(UTF_8)).endsWith("No volumes.\n");
    }

    @Test
    @Tag("system")
    void aJobRunsInItsBuyersPrivateImage() throws IOException {
        assumeTrue(
                Stream.of("podman", "runc")
                                .allMatch(
                                        program -> Tools.system().find(program).isPresent())
                        && Files.exists(Path.of("/usr/share/doc/busybox-static")),
                "needs: apt-get install podman runc busybox-static");
        String file = "resources: {cores: 1}\nimage: " + registry.publish(home)
                + "\ncommand: cat /marker; echo $FROM_IMAGE $USER $(ls /sys/class/net); touch /marker && echo open\n";

        assertThat(run(
                        file,
                        Map.of("CALX_REGISTRY_PASSWORD", LocalRegistry.PASSWORD),
                        "CALX_REGISTRY_USERNAME=" + LocalRegistry.USER,
                        "CALX_REGISTRY_PASSWORD"))
                .as("%s%s", out, err)
                .isZero();
        assertThat(out.toString(UTF_8)).isEqualTo("the buyer's image\nyes root lo\nopen\n");

        assertThat(run(file, Map.of()))
                .as("the cached image needs its login too")
                .isEqualTo(1);
        assertThat(err.toString(UTF_8)).contains("cannot pull the image", "unauthorized");
    }

    @Test
    void aKeyThatCannotBeHonouredIsNamedBeforeAnythingIsRented() {
        assertThatThrownBy(() -> run("run: ls\nfile_mounts:\n  /dev: s3://bucket\n", Map.of()))
                .hasMessageContaining("job.yaml: line 3: the path /dev is not supported");
        assertThatThrownBy(() -> run("resources: {cores: 1}\ncommand: ls\nenv:\n  HF_TOKEN:\n", Map.of()))
                .hasMessageContaining("pass --env HF_TOKEN");
        assertThatThrownBy(() -> run("resources: {cores: 1}\ncommand: ls\n", Map.of(), "CALX_REGISTRY_PASSWORD=plain"))
                .hasMessageContaining("CALX_REGISTRY_PASSWORD must be a secret");
        assertThat(rpc.exchange("pieces/" + "0".repeat(64), "1.folders.true.9999999999.00", null)
                        .status())
                .isEqualTo(403);
    }

    @Test
    @Tag("system")
    void openSshReachesAnIdleLeaseAndThenItsJobUntilTheLeaseEnds() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/sbin/sshd")), "needs: apt-get install openssh-server");
        Path key = home.resolve("key");
        Tools.system().run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
        Demand demand = Demand.of(Enrolment.CPU, 1, BigDecimal.ONE, Tier.STANDARD);
        long lease = buyer.await(buyer.rent(demand, buyer.quote(demand)), each -> each.state() == LeaseState.RUNNING)
                .leaseId();
        try {
            assertThat(ssh(lease, key, "cat > sent; whoami; pwd; wc -c < sent", "x".repeat(2_000_000)))
                    .isEqualTo("calx\n/work\n2000000\n");

            commands()
                    .run(
                            Files.writeString(
                                    home.resolve("job.yaml"), "command: echo inside > /tmp/job; echo up; sleep 600"),
                            new JobCommands.Options(Optional.of(lease), Optional.empty(), List.of(), Map.of(), true));
            Poll.slowlyUntil("the job runs", () -> log(lastJob()).contains("up"));
            assertThat(ssh(lease, key, "cat /tmp/job; grep -c 'CapEff:.0*$' /proc/self/status", ""))
                    .isEqualTo("inside\n1\n");
        } finally {
            buyer.call("release", new LeaseId(lease), LeaseView.class);
        }
        assertThatThrownBy(() ->
                        new SshCommands(lease, key, List.of()).connect(rpc, rpc, InputStream.nullInputStream(), out))
                .hasMessageContaining("is not running");
    }

    /** The proxy command would start a JVM, so here it is a pipe to a socket of this one. */
    private static String ssh(long lease, Path key, String command, String input) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            SshCommands ssh = new SshCommands(
                    lease,
                    key,
                    List.of(
                            "bash",
                            "-c",
                            "exec 3<>/dev/tcp/127.0.0.1/" + server.getLocalPort() + "; cat <&3 2>&- & exec cat >&3"));
            // The proxy may keep its socket after ssh has its answer; the connection then ends with the lease.
            CompletableFuture.runAsync(
                    () -> {
                        try (Socket socket = server.accept()) {
                            ssh.connect(rpc, rpc, socket.getInputStream(), socket.getOutputStream());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    Thread.ofVirtual()::start);
            return Tools.system().run(ssh.command(List.of("-F", "/dev/null", command)), input);
        }
    }
}
