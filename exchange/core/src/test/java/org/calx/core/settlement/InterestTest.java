package org.calx.core.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class InterestTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "reference", "clearing.md");

    @Test
    void isWhatThePageSays() throws IOException {
        List<BigDecimal[]> rows = Files.readString(PAGE)
                .split("## Interest on cash")[1]
                .lines()
                .filter(line -> line.matches("\\| -?\\d.*"))
                .map(row -> Arrays.stream(row.substring(1).split("\\|"))
                        .map(cell -> new BigDecimal(cell.strip()))
                        .toArray(BigDecimal[]::new))
                .toList();
        assertThat(rows).hasSize(7);
        assertThat(rows).allSatisfy(row -> assertThat(Interest.micros(
                        row[0].movePointRight(6).longValueExact(),
                        row[1].movePointRight(4).intValueExact(),
                        row[2].intValueExact()))
                .isEqualTo(row[3].movePointRight(6).longValueExact()));
    }
}
