package org.calx.analytics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.api.client.SigningKey;
import org.calx.index.input.ObservationCsv;
import org.calx.index.methodology.Methodology;
import org.calx.index.push.IndexService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The barometer's way from the index to the public. */
class BarometerFileTest {
    private static final Instant NOW = Instant.parse("2026-03-02T21:00:00Z");
    private static final String FUTURE_ROW = "2026-03-03,list,p0,,US,H100,1,on-demand,USD,gpu-hour,2,,desk,%d\n";

    @TempDir
    Path folder;

    private void print(IndexService index, int providers, int generated) throws IOException {
        String rows = IntStream.range(0, providers)
                .mapToObj(at ->
                        "2026-03-02,list,p" + at + ",,US,H100,1,on-demand,USD,gpu-hour,2,,desk," + generated + "\n")
                .collect(Collectors.joining("", ObservationCsv.HEADER + "\n", FUTURE_ROW.formatted(generated)));
        index.setOtherInputs(List.of(Files.writeString(folder.resolve("rows.csv"), rows)));
        index.publishIfDue(NOW);
    }

    private static BarometerFile.BarometerReading offers(BarometerFile file) {
        return file.read().stream()
                .filter(reading -> "supply_offers".equals(reading.measure()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void itFollowsTheInputsOnceAnHourAndNamesGeneratedOnes() throws IOException {
        IndexService index =
                new IndexService(folder.resolve("index"), Methodology.CALX_1, List.of(), SigningKey.generate());
        BarometerFile file = new BarometerFile(folder.resolve("index/barometer.csv"));
        index.publishIfDue(NOW);
        index.updateBarometer(NOW);
        assertThat(file.read()).isEmpty();

        print(index, 6, 0);
        index.updateBarometer(NOW);
        print(index, 8, 1);
        index.updateBarometer(NOW);
        assertThat(offers(file).value().orElseThrow()).isEqualByComparingTo("6");
        assertThat(offers(file).date()).isEqualTo("2026-03-02");
        assertThat(offers(file).simulated()).isFalse();

        index.updateBarometer(NOW.plus(Duration.ofHours(1)));
        assertThat(offers(file).value().orElseThrow()).isEqualByComparingTo("8");
        assertThat(offers(file).status()).isEqualTo("observed");
        assertThat(offers(file).simulated()).isTrue();
    }
}
