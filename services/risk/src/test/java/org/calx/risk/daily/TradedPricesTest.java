package org.calx.risk.daily;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.calx.risk.addon.AntiProcyclicality;
import org.junit.jupiter.api.Test;

/**
 * Back-tests the margin and the stated stress of a new venue on an index of GPU trades, and prints the manual's table. The data has no
 * licence, so the test needs a copy of {@code ornn_gpu_index.csv} in the property {@code calx.traded-prices}.
 */
class TradedPricesTest {
    private static final double FLOOR = 0.18;
    private static final double STRESS = 0.35;
    private static final double MAX_FALL = 0.05;
    private static final Settings.Scan SCAN =
            new Settings.Scan(true, 2, 5, AntiProcyclicality.LONG_RUN_FLOOR, 2_500, 500, Map.of());

    @Test
    void breachesAgreeWithAnIndependentCount() throws IOException {
        Path file = Path.of(System.getProperty("calx.traded-prices", "ornn_gpu_index.csv"));
        assumeTrue(Files.isRegularFile(file), "the unlicensed " + file + " is not beside the checkout");
        Map<String, TreeMap<String, Double>> series = new TreeMap<>();
        Files.readAllLines(file).stream().skip(1).map(line -> line.split(",")).forEach(cells -> series.computeIfAbsent(
                        cells[0], _ -> new TreeMap<>())
                .put(cells[1].substring(0, 10), Double.valueOf(cells[2])));
        series.forEach((model, days) -> {
            List<Double> prices = List.copyOf(days.values());
            double[] ranges = ranges(prices);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %d | %.0f %% | %d of %d |%n",
                    model,
                    prices.size() - 2,
                    breaches(prices, 2, _ -> FLOOR),
                    breaches(prices, 2, at -> ranges[at]),
                    breaches(prices, 2, _ -> STRESS),
                    100
                            * IntStream.range(2, prices.size())
                                    .mapToDouble(at -> Math.abs(move(prices, at - 2, 2)))
                                    .max()
                                    .orElseThrow(),
                    breaches(prices, 30, _ -> STRESS),
                    prices.size() - 30);
        });
        assertThat(breaches(List.copyOf(series.get("H200").values()), 2, _ -> FLOOR))
                .isEqualTo(9);
    }

    /** The range in force on each day: that of the day before's run, because of the notice, and with no operator's approval. */
    private static double[] ranges(List<Double> prices) {
        double[] ranges = new double[prices.size()];
        ranges[0] = FLOOR;
        for (int day = 1; day < ranges.length; day++) {
            double target = ScanModel.of(
                            IntStream.range(0, day - 1)
                                    .mapToDouble(at -> move(prices, at, 1))
                                    .toArray(),
                            SCAN)
                    .range();
            ranges[day] = Math.clamp(Math.max(target, ranges[day - 1] * (1 - MAX_FALL)), FLOOR, STRESS);
        }
        return ranges;
    }

    private static long breaches(List<Double> prices, int days, IntToDoubleFunction range) {
        return IntStream.range(0, prices.size() - days)
                .filter(at -> Math.abs(move(prices, at, days)) > range.applyAsDouble(at))
                .count();
    }

    private static double move(List<Double> prices, int at, int days) {
        return prices.get(at + days) / prices.get(at) - 1;
    }
}
