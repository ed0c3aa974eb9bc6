package org.calx.index.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.index.market.RowCorrection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnTradeFilesTest {
    private static final LocalDate DATE = LocalDate.of(2026, 3, 2);

    @TempDir
    private Path folder;

    @Test
    void aCorrectionThatComesAgainAfterARestartChangesOneOfTwoEqualRowsOnce() throws IOException {
        OwnTradeFiles files = new OwnTradeFiles(folder);
        files.keep(DATE, List.of("same", "same", "dear"), 7);
        List<RowCorrection> corrections = List.of(
                new RowCorrection(8, DATE, "same", Optional.empty()),
                new RowCorrection(9, DATE, "dear", Optional.of("cheap")));

        for (int run = 0; run < 2; run++) {
            for (RowCorrection correction : corrections) {
                files.correct(correction);
            }
            files = new OwnTradeFiles(folder);
        }

        assertThat(files.lastEvent()).isEqualTo(7);
        assertThat(Files.readAllLines(folder.resolve("calx-2026-03-02.csv")).stream()
                        .skip(1)
                        .filter(line -> !line.startsWith("#")))
                .containsExactly("same", "cheap");
    }
}
