package org.calx.core.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReductionTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "internals", "older-rules.md");

    @Test
    void closesWhatThePageSays() throws IOException {
        List<long[]> rows = Files.readAllLines(PAGE).stream()
                .filter(line -> line.matches("\\| \\d+ (\\|[^|]+){3}\\|"))
                .map(ReductionTest::numbers)
                .toList();
        assertThat(rows).hasSize(5);
        assertThat(rows).allSatisfy(row -> assertThat(Reduction.lots(row[0] / 1_000_000, row[1], row[2]))
                .as(Arrays.toString(row))
                .isEqualTo(row[3] / 1_000_000));
    }

    private static long[] numbers(String line) {
        return Arrays.stream(line.substring(1).split("\\|"))
                .map(cell -> new BigDecimal(cell.strip().replace(",", "").replace('−', '-')))
                .mapToLong(number -> number.movePointRight(6).longValueExact())
                .toArray();
    }
}
