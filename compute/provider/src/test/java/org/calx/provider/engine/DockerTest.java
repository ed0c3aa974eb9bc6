package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The tests of containers again, with Docker's own client and runc. Podman's compatible API stands in for Docker's daemon. */
@Tag("long")
class DockerTest {
    private Process daemon;
    private Tools client;

    private void useDocker(ContainerTestBase test) throws IOException {
        assumeTrue(
                test.tools.find("docker").isPresent() && test.tools.find("runc").isPresent(),
                "needs Docker's client and runc");
        Path socket = test.folder.resolve("docker.sock");
        daemon = test.tools
                .builder(List.of(
                        "podman",
                        "--root",
                        test.folder + "/daemon",
                        "--runroot",
                        test.runRoot() + "-daemon",
                        "--storage-driver",
                        "vfs",
                        "--events-backend",
                        "none",
                        "--cgroup-manager",
                        "cgroupfs",
                        "system",
                        "service",
                        "--time",
                        "0",
                        "unix://" + socket))
                .redirectErrorStream(true)
                .redirectOutput(test.folder.resolve("daemon.log").toFile())
                .start();
        Poll.until("the API listens", () -> Files.exists(socket));
        // An agent whose folder has this stays with Docker, although Podman is installed.
        Disk.folder(test.folder.resolve("agent/docker-images"), "rwx------");
        test.tools = test.tools.with("DOCKER_HOST", "unix://" + socket);
        client = test.tools;
    }

    private void stopDaemon() throws InterruptedException {
        if (daemon != null) {
            try {
                assertThat(client.run("docker", "ps", "-aq") + client.run("docker", "images", "-q"))
                        .as("what Docker still has")
                        .isBlank();
            } finally {
                daemon.destroy();
                daemon.waitFor();
            }
        }
    }

    @Nested
    class Images extends ContainerTest {
        @BeforeEach
        void start() throws IOException {
            useDocker(this);
        }

        @AfterEach
        void stop() throws InterruptedException {
            stopDaemon();
        }
    }

    @Nested
    class Isolation extends ContainerIsolationTest {
        @BeforeEach
        void start() throws IOException {
            useDocker(this);
        }

        @AfterEach
        void stop() throws InterruptedException {
            stopDaemon();
        }
    }

    @Nested
    class Gpus extends GpuContainerTest {
        @BeforeEach
        void start() throws IOException {
            useDocker(this);
        }

        @AfterEach
        void stop() throws InterruptedException {
            stopDaemon();
        }
    }
}
