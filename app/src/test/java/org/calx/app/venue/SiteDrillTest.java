package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.calx.app.Main;
import org.calx.lab.site.SiteDrill;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two sites in real processes. The drill makes the checks. */
@Tag("long")
class SiteDrillTest {
    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void everyAcknowledgedOrderIsKeptOrListed(boolean planned, boolean faults, @TempDir Path folder)
            throws IOException {
        var plan =
                new SiteDrill.Plan(200, Duration.ofSeconds(3), 1, planned, faults, "127.0.0.1", "127.0.0.1", List.of());
        try (SiteDrill drill = new SiteDrill(folder, Main.class.getName(), plan, System.out::println)) {
            SiteDrill.Report report = drill.run();
            assertThat(report.failures()).isEmpty();
            assertThat(report.acknowledged()).isPositive();
        }
    }
}
