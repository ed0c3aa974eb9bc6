package org.calx.app.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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

/** {@code testing/compute/one-process.sh}, with a real venue, two agents and a container. */
@Tag("long")
class OneProcessStoryTest {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aProcessOutlivesEveryKindOfHoursAndItsDiskOutlivesItsProvider() {
        Tools tools = new Tools(System.getenv(), Duration.ofMinutes(30));
        assumeTrue(
                Machine.isRoot()
                        && Stream.of("docker-registry", "podman", "busybox", "jq")
                                .allMatch(program -> tools.find(program).isPresent()),
                "needs root, and the packages that testing/compute/rig.sh names");
        assumeTrue(Machine.detect(2).withWholeCores(2).cores().size() == 2, "needs a processor with two cores");

        Tools.Result result = tools.attempt(
                List.of(Launcher.root()
                        .resolve("testing/compute/one-process.sh")
                        .toString()),
                "");

        assertThat(result.status()).as("%s%s", result.text(), result.errors()).isZero();
        assertThat(result.text()).contains("with its packages and files");
    }
}
