package org.calx.bench.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.calx.lab.fills.FillReplay;
import org.calx.lab.fills.FillReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MadeUpDayTest {
    @Test
    void allItsRowsAreReplayedAndTheMakerTradesInIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("day.txt");
        MadeUpDay.write(file, 30_000, 1);

        FillReport report =
                FillReplay.of(file, Map.of("least-half-ticks", "1", "inventory.decay", "100", "hedge-cost", "0"), 0);

        assertThat(report.flowRows())
                .isGreaterThan(30_000)
                .isEqualTo(Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith("f "))
                        .count());
        assertThat(report.medianLatencyNs()).isBetween(200_000L, 2_000_000L);
        assertThat(report.total().replayedLots()).isPositive();
    }
}
