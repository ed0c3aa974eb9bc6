package org.calx.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.calx.testkit.process.Script;
import org.calx.testkit.process.ToolCache;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class SkyPilotScriptTest {
    @ParameterizedTest
    @ValueSource(strings = {"java", "python"})
    void fiveExamplesRunToTheirEnd(String client) throws Exception {
        Path checkout = checkout();
        String output = new Script("testing/compute/skypilot.sh")
                .needsRoot()
                .needs("podman runc docker-registry", "apt-get install podman runc docker-registry")
                .needs("busybox sshd jq curl time", "apt-get install busybox-static openssh-server jq curl time")
                .needs("debootstrap slirp4netns", "apt-get install debootstrap slirp4netns")
                .needs("micromamba", "install it from conda-forge")
                .withTools(ToolCache.python("sdk", List.of("websockets==17.4", "typing-extensions")))
                .run(Duration.ofMinutes(40), checkout, client);

        assertThat(output).contains("managed_spot.yaml succeeded");
    }

    @Test
    void skyPilotUsesTheVenueAsACloud() throws Exception {
        Path checkout = checkout();
        String output = new Script("testing/compute/skypilot-cloud.sh")
                .needsRoot()
                .needs("podman runc docker-registry", "apt-get install podman runc docker-registry")
                .needs("busybox sshd jq curl time", "apt-get install busybox-static openssh-server jq curl time")
                .needs("slirp4netns ip rsync ps patch", "apt-get install slirp4netns iproute2 rsync procps patch")
                .withTools(ToolCache.python("uv", List.of("uv==0.14.0")))
                .run(Duration.ofMinutes(40), checkout);

        assertThat(output).contains("nothing is held for the future");
    }

    private static Path checkout() {
        Path checkout = Path.of(System.getenv().getOrDefault("SKYPILOT_CHECKOUT", "/tmp/skypilot"));
        assumeTrue(
                Files.isDirectory(checkout.resolve("examples")),
                "there is no checkout of SkyPilot at " + checkout + ": clone it, and set SKYPILOT_CHECKOUT");
        return checkout;
    }
}
