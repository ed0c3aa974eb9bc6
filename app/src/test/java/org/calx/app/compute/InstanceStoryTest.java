package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.calx.provider.Tools;
import org.calx.provider.engine.local.Machine;
import org.calx.testkit.process.Launcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code testing/compute/instance.sh}, with a stock image, nginx, Chromium and JupyterLab. */
@Tag("long")
class InstanceStoryTest {
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aProviderAndABuyerWithoutACheckoutFollowThePage() {
        Tools tools = new Tools(System.getenv(), Duration.ofMinutes(15));
        assumeTrue(
                Machine.isRoot()
                        && Stream.of("docker-registry", "podman", "jq", "busybox", "chromium", "node")
                                .allMatch(program -> tools.find(program).isPresent()),
                "needs root, Node, and: apt-get install docker-registry podman jq busybox-static chromium");
        assumeTrue(Files.exists(Launcher.root().resolve("ui/dist/index.html")), "needs the built page");

        Tools.Result result = tools.attempt(
                List.of(Launcher.root().resolve("testing/compute/newcomers.sh").toString()), "");

        assertThat(result.status()).as("%s%s", result.text(), result.errors()).isZero();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aBuyerStartsWorksStopsStartsAndFindsEverything() {
        Tools tools = new Tools(System.getenv(), Duration.ofMinutes(30));
        assumeTrue(
                Machine.isRoot()
                        && Stream.of(
                                        "micromamba",
                                        "debootstrap",
                                        "docker-registry",
                                        "podman",
                                        "jq",
                                        "nginx",
                                        "chromium",
                                        "node")
                                .allMatch(program -> tools.find(program).isPresent()),
                "needs root, micromamba, Node, and: apt-get install debootstrap docker-registry podman jq nginx chromium");
        assumeTrue(Files.exists(Launcher.root().resolve("ui/dist/index.html")), "needs the built page");
        List<String> python = List.of(
                System.getenv().getOrDefault("PYTHON", "python3"), "-c", "import websockets, typing_extensions");
        assumeTrue(tools.attempt(python, "").status() == 0, "needs: pip install websockets typing-extensions");

        Tools.Result result = tools.attempt(
                List.of(Launcher.root().resolve("testing/compute/instance.sh").toString()), "");

        assertThat(result.status()).as("%s%s", result.text(), result.errors()).isZero();
        assertThat(result.text()).contains("found everything", "the disk is deleted;");
    }
}
