package org.calx.app.pricing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.calx.pricing.futures.FuturesDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FuturesHistoryTest {
    @TempDir
    private Path folder;

    /** Two dates a week apart, with expiries 73 and 146 days away: a fifth and two fifths of a year. */
    @Test
    void newestFirstIsSorted() throws IOException {
        FuturesHistory history = FuturesHistory.read(Files.writeString(
                folder.resolve("futures.csv"),
                "date,expiry,price\n2026-01-08,2026-03-22,3\n2026-01-08,2026-06-03,4\n2026-01-01,2026-03-15,1\n"
                        + "2026-01-01,2026-05-27,2\n"));

        assertThat(history.lastDate()).isEqualTo(LocalDate.of(2026, 1, 8));
        assertThat(history.dates()).extracting(FuturesDate::years).containsExactly(0.0, 7 / 365.0);
        assertThat(history.dates().getFirst().maturityYears()).containsExactly(0.2, 0.4);
        assertThat(history.dates().getFirst().logPrices()).containsExactly(0, Math.log(2));
    }
}
