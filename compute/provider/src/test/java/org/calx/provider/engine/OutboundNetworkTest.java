package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The provider's side of the network is a namespace that this test makes, with a server at every address that a job tries. */
@Tag("system")
class OutboundNetworkTest {
    private static final List<String> ADDRESSES = List.of(
            "203.0.113.7", "198.51.100.7", "10.1.2.3", "172.16.0.9", "192.168.1.1", "169.254.7.7", "100.64.0.9");

    @TempDir
    Path folder;

    Tools system = Tools.system();

    @Test
    void aJobReachesPublicAddressesAndNoneOfTheProviders() throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        LocalEngine engine = new LocalEngine(
                system.with("PATH", bin + ":" + System.getenv("PATH")),
                folder.resolve("leases"),
                new Machine(Machine.detect(1).cores(), List.of(), 128, 100));
        engine.allowOutbound(List.of("198.51.100.0/24"));
        for (Check check : engine.checks()) {
            assumeTrue(check.status() != Check.Status.FAIL, "this machine cannot isolate tenants: " + check.toText());
        }
        assumeTrue(
                system.find("busybox").isPresent() && Files.exists(Path.of("/dev/net/tun")),
                "this machine cannot isolate tenants: it needs /dev/net/tun, and: apt-get install busybox-static");
        String serve = "ip link set lo up; for a in " + String.join(" ", ADDRESSES)
                + "; do ip address add $a/32 dev lo; done; exec busybox httpd -f -p 0.0.0.0:8000 -h " + bin;
        Process world =
                system.builder(List.of("unshare", "--net", "sh", "-ec", serve)).start();
        Assignment lease = lease(1);
        try {
            String enter = "nsenter --net=/proc/" + world.pid() + "/ns/net ";
            Poll.until(
                    "the server listens",
                    () -> Disk.text(Path.of("/proc/" + world.pid() + "/comm"))
                                    .orElse("")
                                    .equals("busybox")
                            && Disk.text(Path.of("/proc/" + world.pid() + "/net/tcp"))
                                    .orElse("")
                                    .contains(":1F40 "));
            Path slirp = Files.writeString(
                    bin.resolve("slirp4netns"),
                    "#!/bin/sh\nexec " + enter + system.find("slirp4netns").orElseThrow() + " \"$@\"\n");
            assertThat(slirp.toFile().setExecutable(true)).isTrue();
            engine.hold(lease);
            Job job = EngineConformance.job(
                    lease,
                    "for a in 10.0.2.2 10.0.2.3 " + String.join(" ", ADDRESSES)
                            + "; do if (: <>/dev/tcp/$a/8000) 2>/dev/null; then echo $a; fi; done;"
                            + " ip rule del priority 20 2>/dev/null || echo fixed");
            engine.submit(lease, job);
            Poll.until("the job ends", () -> engine.runs().getFirst().hasEnded());

            assertThat(engine.log(job.key(), 0, 1_000)).asString().isEqualTo("203.0.113.7\nfixed\n");
        } finally {
            world.destroyForcibly();
            engine.release(1);
        }
        assertThat(folder.resolve("leases")).isEmptyDirectory();
    }

    @Test
    void aPortBelongsToOneJobOfALease() throws IOException {
        LocalEngine engine = new LocalEngine(
                system, folder.resolve("leases"), new Machine(Machine.detect(2).cores(), List.of(), 128, 100));
        engine.allowOutbound(List.of());
        assumeTrue(
                engine.checks().stream().noneMatch(check -> check.status() == Check.Status.FAIL)
                        && engine.nodes().getFirst().cores() == 2
                        && Tools.system().find("busybox").isPresent()
                        && Files.exists(Path.of("/dev/net/tun")),
                "needs root, two cores, /dev/net/tun, and: apt-get install busybox-static slirp4netns");
        Assignment half = lease(1);
        Job server = EngineConformance.job(half, "busybox httpd -p 8000; echo ready; exec sleep 600");
        Job sibling = EngineConformance.job(half, "grep -c tap0 /proc/net/dev; exec sleep 600");
        try {
            engine.hold(lease(2));
            for (Job job : List.of(server, sibling)) {
                assertThat(engine.submit(half, job)).isTrue();
                Poll.until("the job has started", () -> engine.log(job.key(), 0, 100).length > 0);
            }

            assertThat(engine.log(sibling.key(), 0, 100)).asString().isEqualTo("1\n");
            engine.connect(server.key(), 8000).close();
            assertThatThrownBy(() -> engine.connect(sibling.key(), 8000))
                    .hasMessage("nothing in the job listens on port 8000");
        } finally {
            Poll.until("the jobs end", () -> {
                engine.runs().forEach(run -> engine.cancel(run.job()));
                return engine.runs().stream().allMatch(Run::hasEnded);
            });
            engine.release(1);
        }
        assertThat(folder.resolve("leases")).isEmptyDirectory();
    }

    private static Assignment lease(int cores) {
        long nowS = Instant.now().getEpochSecond();
        List<Slot> slots = List.of(new Slot(LocalEngine.NODE, cores));
        return new Assignment(1, "t", Enrolment.CPU, slots, nowS, nowS + 600, false, Metering.JOB);
    }
}
