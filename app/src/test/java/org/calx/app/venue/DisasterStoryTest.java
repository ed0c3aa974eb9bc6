package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code testing/compute/disaster.sh}, with a real agent, PostgreSQL and SeaweedFS. */
@Tag("long")
class DisasterStoryTest {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void twoCommandsBringBackAVenueThatHasLostItsMachineAndDatabase() {
        Launcher.assumePackaged();
        ForeignProgram.assumeOnPath("weed", "psql", "bwrap", "jq");
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");

        try (Running story = Launcher.shell(
                Map.of(),
                "exec \"$1\"",
                Launcher.root().resolve("testing/compute/disaster.sh").toString())) {
            assertThat(story.exitCode(Duration.ofMinutes(29)))
                    .as("%s%s", story.output(), story.errors())
                    .isZero();
            story.output().forEach(System.out::println);
        }
    }
}
