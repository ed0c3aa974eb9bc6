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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code testing/compute/serve.sh}, with a real language model, the {@code openai} client and nginx. */
@Tag("long")
class ServingStoryTest {
    @ParameterizedTest
    @ValueSource(strings = {"java", "python"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aServedModelAnswersAcrossRestartsAndIsBilledOnce(String client) {
        Tools tools = new Tools(System.getenv(), Duration.ofMinutes(20));
        assumeTrue(
                Machine.isRoot()
                        && Stream.of("micromamba", "docker-registry", "podman", "jq", "nginx", "debootstrap")
                                .allMatch(program -> tools.find(program).isPresent()),
                "needs root, micromamba, and: apt-get install docker-registry podman jq nginx debootstrap");

        Tools.Result result = tools.attempt(
                List.of(Launcher.root().resolve("testing/compute/serve.sh").toString(), client), "");

        assertThat(result.status()).as("%s%s", result.text(), result.errors()).isZero();
        assertThat(result.text()).contains("after kill -9", "after a restart", "and the ledger holds");
    }
}
