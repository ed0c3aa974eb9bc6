package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.calx.lab.local.ClusterFolder;
import org.calx.lab.local.LocalCluster;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code calx chaos} after SIGTERM. Where this user may not create network namespaces the run has none, and only its processes are checked. */
@Tag("long")
@Timeout(600)
class ChaosSignalTest {
    private static final int PROCESSES = 6;

    @TempDir
    Path folder;

    @Test
    void noProcessAndNoNetworkIsLeftBehind() {
        Launcher.assumePackaged();
        try (Running chaos =
                Launcher.start("chaos", "--dir", folder.resolve("cluster").toString())) {
            assertThat(LocalCluster.await(
                            Duration.ofMinutes(3), () -> processes().size() == PROCESSES))
                    .as("started: %s", chaos.errors())
                    .isTrue();
            String network =
                    "cx" + processes().getFirst().parent().orElseThrow().pid();
            chaos.terminate();

            assertThat(chaos.exitCode()).isNotZero();
            assertThat(processes()).isEmpty();
            assertThat(Path.of("/run/netns", network + "m0")).doesNotExist();
            assertThat(Path.of("/sys/class/net", network + "b")).doesNotExist();
        } finally {
            processes().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Those of this test's cluster that are alive, by the ids that it has written down. */
    private List<ProcessHandle> processes() {
        Path cluster = folder.resolve("cluster");
        if (!new ClusterFolder(cluster).exists()) {
            return List.of();
        }
        try (LocalCluster local = new LocalCluster(new ClusterFolder(cluster))) {
            return local.processes().stream()
                    .flatMap(process -> process.running().stream())
                    .toList();
        }
    }
}
