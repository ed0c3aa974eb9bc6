package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        @Test
        void noPullRunsWhileTheDaemonHasAPrivateImage() throws IOException {
            Path paused = folder.resolve("paused");
            Path wrapper = Files.writeString(
                    Disk.folder(folder.resolve("slow"), "rwx------").resolve("docker"),
                    """
                #!/bin/sh
                [ "$1" != export ] || { touch %1$s; while [ -e %1$s ]; do sleep 0.1; done; }
                exec %2$s "$@"
                """.formatted(paused, tools.find("docker").orElseThrow()));
            assertThat(wrapper.toFile().setExecutable(true)).isTrue();
            tools = tools.with(
                    "PATH",
                    wrapper.getParent() + ":" + tools.run("printenv", "PATH").strip());
            String image = registry.publish(folder);
            Assignment owner = hold("ada");
            Assignment other = hold("eve");
            engine().resolveImage(owner, job(owner, "true", Map.of()), image);
            Poll.until("the daemon has it", () -> Files.exists(paused));

            try (LocalRegistry second = new LocalRegistry()) {
                second.openToAll(Integer.MAX_VALUE);
                String sameLayers = second.publishWithoutLayers(registry);
                Job job = EngineConformance.job(other, "true");
                engine().resolveImage(other, job, sameLayers);
                String waiter = "(?s).*-> FLOCK [^\\n]*:"
                        + Files.getAttribute(folder.resolve("agent/docker-images/locks/daemon"), "unix:ino") + " .*";
                Poll.until(
                        "the other pull waits or runs",
                        () -> second.pulls() > 0
                                || tools.run("cat", "/proc/locks").matches(waiter));
                int earlyPulls = second.pulls();
                Files.delete(paused);

                assertThat(earlyPulls).isZero();
                assertThatThrownBy(() -> output(other, job, sameLayers)).hasMessageContaining("cannot pull");
            }
        }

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
