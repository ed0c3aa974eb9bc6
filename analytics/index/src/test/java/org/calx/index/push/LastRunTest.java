package org.calx.index.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.util.List;
import org.calx.index.input.ObservationCsv;
import org.calx.index.methodology.Methodology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastRunTest {
    private static final String ROWS =
            ObservationCsv.HEADER + "\n2026-08-05,list,a,,US,H100,1,on-demand,USD,gpu-hour,2.5,,mine,0\n";
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    Path folder;

    @Test
    void onlyAChangeComputesTheHistoryAgain() throws IOException {
        Path input = Files.writeString(folder.resolve("prices.csv"), ROWS);
        Path fixings = folder.resolve("out/fixings.csv");
        compute(input);
        Files.setLastModifiedTime(fixings, LONG_AGO);

        assertThat(compute(input)).isEqualTo("2026-08-05");
        assertThat(Files.getLastModifiedTime(fixings)).isEqualTo(LONG_AGO);
        assertThat(compute(Files.writeString(input, ROWS.replace("-05", "-06"))))
                .isEqualTo("2026-08-06");
        String computed = Files.readString(fixings);
        Files.writeString(fixings, "edited");
        compute(input);
        assertThat(fixings).hasContent(computed);
    }

    private LocalDate compute(Path input) throws IOException {
        return new LastRun(folder.resolve("out")).compute(List.of(input), Methodology.CALX_3_FEW);
    }
}
