package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.Launcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The scripts of {@code testing/compute} that boot guests. They install QEMU, a kernel and Docker from Debian. */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class VirtualMachineStoryTest {
    @Test
    void aBuyerRunsDockerInAVirtualMachineAndFindsItsFilesAgain() {
        assertThat(play("virtual-machine.sh")).contains("built and run a container", "found everything");
    }

    @Test
    void theOrdinaryAgentRunsUnderSystemdOnCgroupV2() {
        assertThat(play("systemd-host.sh")).contains("outlives the unit", "work on cgroup v2");
    }

    @Test
    void aJobInTwoGuestsExchangesDataByRdmaVerbs() {
        assertThat(play("guest-cluster.sh")).contains("exchanged data by RDMA", "more files than");
    }

    private static String play(String name) {
        Tools tools = new Tools(System.getenv(), Duration.ofHours(1));
        assumeTrue(Machine.isRoot() && tools.find("apt-get").isPresent(), "needs root on Debian");
        String script = Launcher.root().resolve("testing/compute/" + name).toString();

        Tools.Result result = tools.attempt(List.of(script), "");

        System.out.println(result.text());
        assertThat(result.status()).as("%s%s", result.text(), result.errors()).isZero();
        return result.text();
    }
}
