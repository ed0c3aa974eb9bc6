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

/** The tests of containers again, with runc and a Docker daemon of their own, which leaves the machine's network alone. */
@Tag("long")
class DockerTest {
    private Process daemon;
    private Tools client;

    private void useDocker(ContainerTestBase test) throws IOException {
        assumeTrue(test.tools.find("dockerd").isPresent(), "needs dockerd on the PATH, as from Debian's docker.io");
        test.forbidProgramsInRun();
        Path own = Disk.folder(test.folder.resolve("d"), "rwx------");
        Path socket = own.resolve("docker.sock");
        Path config = Files.writeString(own.resolve("daemon.json"), """
            {"data-root": "%1$s/data", "exec-root": "%1$s/run", "pidfile": "%1$s/pid", "hosts": ["unix://%2$s"],
             "bridge": "none", "iptables": false, "ip-forward": false, "ip-masq": false}
            """.formatted(own, socket));
        // Without the machine's /run it finds no other containerd, and its key stays out of /etc.
        String start =
                "mkdir -p /etc/docker; for each in /run /etc/docker /opt; do mount -t tmpfs own $each; done; exec dockerd --config-file $0";
        daemon = test.tools
                .builder(List.of("unshare", "--mount", "sh", "-ec", start, config.toString()))
                .redirectErrorStream(true)
                .redirectOutput(test.folder.resolve("daemon.log").toFile())
                .start();
        Poll.until("the API listens", () -> Files.exists(socket));
        // An agent whose folder has this stays with Docker, although Podman is installed.
        Disk.folder(test.folder.resolve("agent/docker-images"), "rwx------");
        test.tools = test.tools.with("DOCKER_HOST", "unix://" + socket);
        client = test.tools;
        Poll.until(
                "the daemon answers",
                () -> client.attempt(List.of("docker", "version"), "").status() == 0);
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
    class Cache extends CachedImageTest {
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
