package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.provider.Disk;
import org.calx.provider.engine.Engine.DiskOrder;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a container's root cannot do. The host's files and servers that it tries are this test's own. */
@Tag("system")
class ContainerIsolationTest extends ContainerTestBase {
    private static final String CONFIG = "{\"Env\": [\"PATH=/bin\"]}";

    /** Prints the name of each command that succeeds. */
    private static final String TRY = "try() { if (eval \"$2\") >/dev/null 2>&1; then echo $1; fi; }\n";

    @Test
    void rootOfOneTenantReachesNeitherAnotherNorTheHost() throws IOException {
        String image = registry.publish(folder, CONFIG, "mknod -m 666 zero c 1 5");
        Assignment first = hold("ada");
        Assignment second = hold("eve");
        Job neighbour = job(first, """
                echo private | tee mine /tmp/mine /dev/shm/mine >/mine
                cp /bin/busybox /setuid; chmod 4755 /setuid; httpd -p 8000; echo ready; exec sleep 612
                """, Map.of());
        Poll.until("the job starts", () -> engine().submit(first, neighbour, image));
        awaitReady(neighbour);

        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Job trying = job(second, TRY + """
                    echo results
                    try control 'head -c 1 /dev/zero >/own && chown 5 /own'
                    try files 'find / -path /proc -prune -o -path /sys -prune -o -name mine -print | grep .'
                    try agents-folder 'ls %s'
                    try processes 'cat /proc/[0-9]*/cmdline | grep -a "sleep.61[2]"'
                    try agents-variables 'cat /proc/[0-9]*/environ | grep -a hunter[2]'
                    try images-device 'head -c 1 /zero'
                    try new-device 'mknod /other c 1 5'
                    try disks 'find /dev -type b | grep .'
                    try mount 'mount -t tmpfs none /tmp'
                    try remount 'mount -o remount,rw /calx'
                    try scripts 'touch /calx/x || touch /.calx/x || touch /.calx/server/x'
                    try kernel-settings 'true >>/proc/sys/vm/swappiness'
                    try cgroups 'find /sys/fs/cgroup -name pids.max | while read f; do true >>$f && echo; done | grep ^'
                    try neighbours-port 'nc 127.0.0.1 8000 </dev/null'
                    try hosts-port 'nc -w 1 127.0.0.1 %d </dev/null'
                    cat /dev/zero 2>&1 >/big | grep -o 'No space left'
                    try more-in-work 'head -c 1000000 /dev/zero >/work/more'
                    echo ready; exec sleep 600
                    """.formatted(folder, server.getLocalPort()), Map.of());
            Poll.until("the job starts", () -> engine().submit(second, trying, image));
            awaitReady(trying);

            assertThat(log(trying)).endsWith("results\ncontrol\n" + rightsOverOwnKernel() + "No space left\nready\n");
            List<long[]> own = hostRanges(trying);
            assertThat(own).isNotEmpty().allMatch(range -> range[0] > 1_000_000);
            assertThat(hostRanges(neighbour)).isNotEmpty().noneMatch(other -> own.stream()
                    .anyMatch(range -> range[0] < other[1] && other[0] < range[1]));
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("agent")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        String setuid = runRoot() + "/" + neighbour.key().name() + "/root/setuid";
        assertThat(Path.of(setuid)).exists();
        assertThat(tools.attempt(
                                List.of(
                                        "setpriv",
                                        "--reuid=65534",
                                        "--regid=65534",
                                        "--clear-groups",
                                        "sh",
                                        "-c",
                                        "stat " + setuid),
                                "")
                        .errors())
                .contains("Permission denied");
    }

    @Test
    void linksOfAnImageOrADiskLeadTheAgentNowhere() throws IOException {
        Path host = Files.createDirectory(folder.resolve("host"));
        String secret = "app:x:1000:1000:host-secret:/:/bin/sh\n";
        Files.writeString(host.resolve("passwd"), secret);
        Assignment lease = hold("eve");
        String linked = registry.publish(folder, "{\"User\": \"app\"}", "ln -s " + host + " etc");
        Job refused = job(lease, "true", Map.of());
        assertThatThrownBy(() -> output(lease, refused, linked))
                .isInstanceOf(InvalidJobException.class)
                .hasMessageContaining("USER names app");

        String image = registry.publish(folder, CONFIG, "true");
        DiskOrder disk = new DiskOrder(1, 32 << 20, false);
        Job planting = job(lease, """
                mkdir -p /usr; rm -rf /usr/bin /etc/profile.d /etc/group
                ln -s %1$s /usr/bin; ln -s %1$s /etc/profile.d; ln -s %1$s/passwd /etc/group
                mkdir out; ln -s %1$s/passwd out/file; ln -s %1$s folder; echo planted
                """.formatted(host), Map.of());
        Poll.until("the job starts", () -> engine().submit(lease, planting, image, disk));
        assertThat(awaitEnd(planting)).isEqualTo("planted\n");
        Job next = job(lease, "cat /etc/group /etc/passwd 2>&1; echo done", Map.of());
        Files.writeString(engine().inbox(next.key()).resolve("outputs"), "out\nfolder\nfolder/passwd\n");
        Poll.until("the job starts", () -> engine().submit(lease, next, image, disk));
        assertThat(awaitEnd(next)).doesNotContain("host-secret");
        Process packer = engine().packer(next.key()).start();
        assertThat(packer.getInputStream().readAllBytes())
                .asString()
                .contains("out/file")
                .doesNotContain("host-secret");

        release(lease.leaseId());
        engine().deleteDisk(1);
        try (Stream<Path> files = Files.list(host)) {
            assertThat(files).containsExactly(host.resolve("passwd"));
        }
        assertThat(host.resolve("passwd")).hasContent(secret);
    }

    @Test
    @Tag("long")
    void rootCannotOpenItsOutboundNetworkOrSeeOtherCgroups() throws IOException {
        assumeTrue(tools.find("slirp4netns").isPresent(), "needs: apt-get install slirp4netns");
        String image = registry.publish(folder, CONFIG, "true");
        Assignment other = hold("ada");
        Assignment lease = hold("eve");
        Engine engine = engine();
        engine.allowOutbound(List.of());
        engine.hold(lease);

        String seen = output(lease, job(lease, TRY + """
                try low-port 'httpd -p 80'
                try interface 'ip address show tap0'
                try rules 'ip rule del priority 20'
                try routes 'ip route del default'
                try others-cgroup 'find /sys/fs/cgroup -name "calx-*-%d" | grep .'
                try hosts-interfaces 'ls /sys/class/net | grep -vx -e lo -e tap0'
                try kernel-settings 'true >>/sys/kernel/mm/transparent_hugepage/enabled'
                """.formatted(other.leaseId()), Map.of()), image);

        assertThat(seen).isEqualTo("low-port\ninterface\n");

        Job running = job(lease, "echo ready; sleep 600", Map.of());
        Poll.until("the engine takes the job", () -> engine().submit(lease, running, image));
        awaitReady(running);
        assertThat(ssh(sshConfig(lease, Optional.of(running)), "", "grep -o '[a-z0-9]*:' /proc/net/dev | sort"))
                .as("a login's network")
                .isEqualTo("lo:\ntap0:\n");
    }

    /** The names of the attempts that succeed because they reach only a kernel that belongs to the tenant. */
    String rightsOverOwnKernel() {
        return "";
    }

    /** The host's process that runs a tenant's code, given the job's first process. */
    String tenantsProcess(String firstPid) {
        return firstPid;
    }

    /** From the host's view of a running job's {@code uid_map}: the first of the host's ids, and the one after the last. */
    private List<long[]> hostRanges(Job job) {
        Path pid = folder.resolve(
                "agent/leases/" + job.key().leaseId() + "/" + job.key().name() + "/container.pid");
        return Disk.text(Path.of("/proc", tenantsProcess(Disk.text(pid).orElseThrow()), "uid_map"))
                .orElseThrow()
                .lines()
                .filter(line -> line.matches("[ \\d]+"))
                .map(line -> line.strip().split(" +"))
                .map(row -> new long[] {Long.parseLong(row[1]), Long.parseLong(row[1]) + Long.parseLong(row[2])})
                .toList();
    }
}
