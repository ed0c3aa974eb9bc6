package org.calx.margin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ConcentrationCapsTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "reference", "clearing.md");

    /** Of the page's bills, euros and shares. */
    private static final int[] SHARES = {10_000, 4_000, 1_000};

    @Test
    void countWhatThePageSays() throws IOException {
        List<long[]> rows = Files.readString(PAGE)
                .split("## Collateral")[1]
                .split("## Interest")[0]
                .lines()
                .filter(line -> line.matches("\\| \\d.*"))
                .map(row -> Arrays.stream(row.substring(1).split("\\|"))
                        .mapToLong(cell ->
                                new BigDecimal(cell.strip()).movePointRight(6).longValueExact())
                        .toArray())
                .toList();
        assertThat(rows).hasSize(4).allSatisfy(row -> {
            long[] values = Arrays.copyOfRange(row, 1, 4);
            assertThat(ConcentrationCaps.countedMicros(row[0], values, SHARES)).isEqualTo(row[4]);
        });
    }

    /** The largest whole that no kind has more than its share of, found by halving. */
    @Test
    void countAsMuchAsAllCapsAllow() {
        SplittableRandom random = new SplittableRandom(7);
        for (int time = 0; time < 2_000; time++) {
            int kinds = random.nextInt(6);
            long[] values = random.longs(kinds, 0, 1_000_000_000).toArray();
            int[] shares = random.ints(kinds, 1, 10_001).toArray();
            long cash = random.nextBoolean() ? 0 : random.nextLong(1_000_000_000);
            long counted = ConcentrationCaps.countedMicros(cash, values, shares);
            double low = 0;
            double high = cash + Arrays.stream(values).sum();
            for (int halving = 0; halving < 100; halving++) {
                double whole = (low + high) / 2;
                if (allowed(cash, values, shares, whole) >= whole) {
                    low = whole;
                } else {
                    high = whole;
                }
            }
            assertThat((double) counted)
                    .as("cash %s, values %s, shares %s", cash, Arrays.toString(values), Arrays.toString(shares))
                    .isBetween(high - cash - kinds - 1, high - cash + 1);
        }
    }

    private static double allowed(long cash, long[] values, int[] shares, double whole) {
        double sum = cash;
        for (int i = 0; i < values.length; i++) {
            sum += Math.min(values[i], whole * shares[i] / 10_000);
        }
        return sum;
    }
}
