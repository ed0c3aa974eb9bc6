package org.calx.provider.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** One machine with Podman, OpenSSH and a registry, for two tenants with a core each. Each call goes to a new engine. */
abstract class ContainerTestBase {
    @TempDir
    Path folder;

    LocalRegistry registry;
    Tools tools;
    long diskBytes = 128 << 20;
    long memoryMib = 512;

    private long leases;
    private boolean hasOwnRunRoot;

    Engine engine() {
        return new LocalEngine(
                tools,
                folder.resolve("agent/leases"),
                new Machine(Machine.detect(2).cores(), List.of(), memoryMib, 200),
                diskBytes);
    }

    @BeforeEach
    void startRegistry() throws IOException {
        registry = new LocalRegistry();
        Path registries = Files.writeString(
                folder.resolve("registries.conf"),
                "[[registry]]\nlocation = \"%s\"\ninsecure = true\n".formatted(registry.host()));
        tools = Tools.system()
                .with("CONTAINERS_REGISTRIES_CONF", registries.toString())
                .with("AGENT_SECRET", "hunter2");
        assumeTrue(
                Machine.detect(2).cores().size() == 2
                        && engine().checks().stream().noneMatch(check -> check.status() == Check.Status.FAIL)
                        && engine().features().containsAll(Set.of(Syncing.IMAGE, Syncing.SSH, Syncing.DISKS))
                        && Files.exists(Path.of("/usr/share/doc/busybox-static")),
                "needs root, two cores, loop devices, and: apt-get install podman runc busybox-static openssh-server");
        Disk.folder(folder.resolve("agent"), "rwx------");
        tools.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder + "/key");
    }

    @AfterEach
    void releaseEverything() {
        registry.close();
        engine().held().forEach(this::release);
        engine().disks().forEach(disk -> engine().deleteDisk(disk.diskId()));
        if (hasOwnRunRoot) {
            tools.run("umount", runRoot());
        }
        assertThat(Disk.text(Path.of("/proc/self/mounts")).orElseThrow()).doesNotContain(folder.toString(), runRoot());
        tools.attempt(List.of("rm", "-rf", "--one-file-system", runRoot()), "");
    }

    /** Mounts the agent's part of /run as Debian and Ubuntu mount all of it. */
    void forbidProgramsInRun() {
        Disk.folder(Path.of(runRoot()), "rwx--x--x");
        tools.run("mount", "-t", "tmpfs", "-o", "nosuid,nodev,noexec,mode=711", "run", runRoot());
        hasOwnRunRoot = true;
    }

    /** Where the agent has Podman's state and the jobs' mounts. */
    String runRoot() {
        return "/run/calx-" + Integer.toHexString(folder.resolve("agent/images").hashCode());
    }

    Assignment hold(String tenant) {
        long nowS = Instant.now().getEpochSecond();
        List<Slot> slots = List.of(new Slot(LocalEngine.NODE, 1));
        Assignment lease =
                new Assignment(++leases, tenant, Enrolment.CPU, slots, nowS, nowS + 600, false, Metering.JOB);
        engine().hold(lease);
        return lease;
    }

    void release(long leaseId) {
        Poll.until("lease " + leaseId + " is released", () -> {
            List<Run> live = engine().runs().stream()
                    .filter(run -> run.job().leaseId() == leaseId && !run.hasEnded())
                    .toList();
            live.forEach(run -> engine().cancel(run.job()));
            try {
                if (live.isEmpty()) {
                    engine().release(leaseId);
                }
            } catch (ToolException stillEnding) {
                System.err.println(stillEnding.getMessage());
            }
            return !engine().held().contains(leaseId);
        });
    }

    /** A job with the registry's login. */
    static Job job(Assignment lease, String command, Map<String, String> env) {
        Map<String, String> all = new HashMap<>(env);
        all.put("CALX_REGISTRY_USERNAME", LocalRegistry.USER);
        all.put("CALX_REGISTRY_PASSWORD", LocalRegistry.PASSWORD);
        return EngineConformance.job(lease, "job", "", command, all, null);
    }

    /** Runs a job to its end. @return its output */
    String output(Assignment lease, Job job, String image) {
        Poll.until("the engine takes the job", () -> engine().submit(lease, job, image));
        return awaitEnd(job);
    }

    String awaitEnd(Job job) {
        Poll.until("the job has ended", () -> hasEnded(job));
        return log(job);
    }

    /** Waits for the word {@code ready} in a job's output. */
    void awaitReady(Job job) {
        Poll.until("the job is ready", () -> log(job).contains("ready") || hasEnded(job));
        assertThat(hasEnded(job)).as(log(job)).isFalse();
    }

    private boolean hasEnded(Job job) {
        return engine().runs().stream().anyMatch(run -> run.job().equals(job.key()) && run.hasEnded());
    }

    String log(Job job) {
        return new String(engine().log(job.key(), 0, 1 << 16), UTF_8);
    }

    /** A configuration of OpenSSH whose host {@code box} is a job, or else whatever the lease has. */
    String sshConfig(Assignment lease, Optional<Job> job) {
        String key = Disk.text(folder.resolve("key.pub")).orElseThrow();
        ProcessBuilder server =
                job.map(each -> engine().sshd(each.key(), key)).orElseGet(() -> engine().sshd(lease.leaseId(), key));
        Path proxy = folder.resolve("proxy-" + lease.leaseId());
        Disk.write(
                proxy,
                server.command().stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" ", "exec env -i PATH=/usr/sbin:/usr/bin:/bin ", "\n")));
        Disk.write(Path.of(proxy + ".conf"), """
                User calx
                IdentityFile %s/key
                StrictHostKeyChecking no
                UserKnownHostsFile /dev/null
                LogLevel ERROR
                BatchMode yes
                KexAlgorithms curve25519-sha256
                ProxyCommand sh %s
                """.formatted(folder, proxy));
        return proxy + ".conf";
    }

    String ssh(String config, String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of("ssh", "-F", config, "box"));
        command.addAll(List.of(arguments));
        return tools.run(command, input);
    }
}
