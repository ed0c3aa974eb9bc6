package org.calx.provider.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.testkit.process.LocalRegistry;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the registry is asked, and who may run what is cached. */
@Tag("long")
class CachedImageTest extends ContainerTestBase {
    private static final int HUB_LIMIT = 100;
    private static final String CONFIG = "{\"Env\": [\"PATH=/bin\"]}";

    private String anonymously(Assignment lease, String image) {
        return output(lease, EngineConformance.job(lease, "cat /version"), image);
    }

    @Test
    void aSweepOfAHundredJobsPullsOnce() throws IOException {
        registry.openToAll(HUB_LIMIT);
        String image = registry.publish(folder, CONFIG, "echo one >version");
        List<Assignment> leases = List.of(hold("ada"), hold("eve"));
        for (int round = 0; round < 50; round++) {
            List<Job> jobs = leases.stream()
                    .map(lease -> EngineConformance.job(lease, "cat /version"))
                    .toList();
            Engine engine = engine();
            Poll.until(
                    "both start",
                    () -> engine.submit(leases.get(0), jobs.get(0), image)
                            & engine.submit(leases.get(1), jobs.get(1), image));
            for (Job job : jobs) {
                assertThat(awaitEnd(job)).isEqualTo("one\n");
                engine.clear(job.key());
            }
        }
        assertThat(registry.pulls()).isEqualTo(1);
    }

    @Test
    void aTagIsFollowedWhileItsRegistryAnswersAndRunsWithoutIt() throws IOException {
        registry.openToAll(2);
        String image = registry.publish(folder, CONFIG, "echo one >version");
        String first = image + "@" + registry.digest();
        Assignment lease = hold("ada");
        Job resolving = EngineConformance.job(lease, "true");
        Poll.until("the tag is resolved", () -> engine().resolveImage(lease, resolving, image)
                .isPresent());
        assertThat(engine().resolveImage(lease, resolving, image)).contains(first);

        registry.publish(folder, CONFIG, "echo two >version");
        assertThat(anonymously(lease, image)).isEqualTo("two\n");
        assertThat(anonymously(lease, image)).as("at the limit").isEqualTo("two\n");
        registry.publish(folder, CONFIG, "echo three >version");
        assertThatThrownBy(() -> anonymously(lease, image)).hasMessageStartingWith(Syncing.HOST_FAULT);
        assertThatThrownBy(() -> anonymously(lease, image + "-typo")).hasMessageStartingWith("cannot pull");

        registry.close();
        assertThat(anonymously(lease, first)).isEqualTo("one\n");
        assertThat(anonymously(lease, image))
                .startsWith("calx: the registry has not confirmed")
                .endsWith("two\n");
    }

    @Test
    void aPrivateImageStaysWithItsTenant() throws IOException {
        String image = registry.publish(folder, CONFIG, "echo secret >version");
        String pinned = image + "@" + registry.digest();
        Assignment owner = hold("ada");
        Assignment other = hold("eve");
        for (String name : List.of(image, image, pinned)) {
            assertThat(output(owner, job(owner, "cat /version", Map.of()), name))
                    .isEqualTo("secret\n");
            assertThatThrownBy(() -> anonymously(other, name)).hasMessageStartingWith("cannot pull");
        }
        assertThat(registry.pulls()).isEqualTo(1);

        try (LocalRegistry second = new LocalRegistry()) {
            Files.writeString(
                    folder.resolve("registries.conf"),
                    "[[registry]]\nlocation = \"%s\"\ninsecure = true\n".formatted(second.host()),
                    StandardOpenOption.APPEND);
            String sameLayers = second.publishWithoutLayers(registry);
            assertThatThrownBy(() -> output(other, job(other, "true", Map.of()), sameLayers))
                    .hasMessageContaining("cannot pull");
            assertThat(second.pulls()).isPositive();
        }

        registry.close();
        assertThatThrownBy(() -> anonymously(other, pinned)).hasMessageContaining("cannot pull");
        assertThat(output(owner, job(owner, "cat /version", Map.of()), image)).endsWith("secret\n");
    }

    @Test
    void anImageThatHasTurnedPrivateIsNoLongerServed() throws IOException {
        registry.openToAll(HUB_LIMIT);
        String image = registry.publish(folder, CONFIG, "echo one >version");
        Assignment lease = hold("eve");
        assertThat(anonymously(lease, image)).isEqualTo("one\n");
        registry.makePrivate();

        for (String name : List.of(image, image + "@" + registry.digest())) {
            assertThatThrownBy(() -> anonymously(lease, name)).hasMessageStartingWith("cannot pull");
        }
    }
}
