package org.calx.maker.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class FlowFactorsTest {
    private static final int ORDERS = 0;
    private static final int TRADES = 1;
    private static final int MOVE = 2;

    @Test
    void aBidThatGrowsByFourAndAnOfferOfEightThatLeavesGiveTwelve() {
        TopOfBook book = new TopOfBook();
        book.add(1, Side.BUY, 99, 10);
        book.add(2, Side.SELL, 101, 8);
        book.add(3, Side.SELL, 102, 6);
        book.takeImbalance();
        book.add(4, Side.BUY, 99, 4);
        book.resize(2, Side.SELL, 0);
        assertThat(book.midTicks()).isEqualTo(100.5);
        assertThat(book.takeImbalance()).isEqualTo(12.0 / (14 + 6));
    }

    @Test
    void tenCallsAndFourPutsDemandThreeOfVolatilityAndTwoOfDirection() {
        ProductFlow flow = new ProductFlow(1);
        FlowOrder order = new FlowOrder();
        order.sign = 1;
        flow.addOptionOrder(order, 1, 10, 0.5);
        flow.addOptionOrder(order, 2, 4, -0.25);
        flow.addOptionOrder(order, 1, 1, 0.5);
        assertThat(order.get(Factor.VOLATILITY_DEMAND)).isEqualTo(3);
        assertThat(order.get(Factor.DIRECTION_DEMAND)).isEqualTo(2);
    }

    /** K = P / (P + R / w), with P = R = 1 and a trade one point higher. */
    @ParameterizedTest
    @CsvSource({"0.8, 0.444", "0.1, 0.091"})
    void theWeightScalesTheKalmanGain(double weight, double points) {
        SurfaceFilter filter = new SurfaceFilter(FlowModel.UNTRAINED.withFilter(1, 1, 1));
        filter.update(0, 0, 1, 1, weight);
        assertThat(filter.points(0, 0)).isCloseTo(points, within(0.001));
    }

    /** R² of the mid's change in whole seconds, computed independently from the same files. */
    @ParameterizedTest
    @CsvSource({"usdm_btcusdt, 0.394, 0.409, 0.006", "cm_btcusd_perp, 0.486, 0.525, 0.005"})
    void imbalanceExplainsTheSameSecondOnBinanceButNotTheNext(String market, double orders, double trades, double next)
            throws IOException {
        Path file = Path.of(System.getProperty("calx.data", "../../../shared/data"))
                .resolve("binance_l2_2024_08/binance_" + market + "_20240808.jsonl.gz");
        assumeTrue(Files.isRegularFile(file), "needs the reference data " + file);
        List<double[]> seconds = seconds(file);
        assertThat(new double[] {
                    explained(seconds, ORDERS, 0), explained(seconds, TRADES, 0), explained(seconds, ORDERS, 1)
                })
                .containsExactly(new double[] {orders, trades, next}, within(0.001));
    }

    private static List<double[]> seconds(Path file) throws IOException {
        TreeMap<Long, double[]> seconds = new TreeMap<>();
        OrderImbalance imbalance = new OrderImbalance();
        double mid = Double.NaN;
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                boolean isTrade = line.contains("@trade\"");
                if (isTrade || line.contains("@bookTicker\"")) {
                    String[] parts = line.split(" ", 2);
                    JsonNode data = JsonMapper.shared().readTree(parts[1]).path("data");
                    double[] sums =
                            seconds.computeIfAbsent(Long.parseLong(parts[0]) / 1_000_000_000, _ -> new double[3]);
                    if (isTrade) {
                        sums[TRADES] += (data.path("m").asBoolean() ? -1 : 1) * number(data, "q");
                    } else {
                        sums[ORDERS] += imbalance.next(
                                number(data, "b"), number(data, "B"), number(data, "a"), number(data, "A"));
                        double newMid = (number(data, "b") + number(data, "a")) / 2;
                        sums[MOVE] += Double.isNaN(mid) ? 0 : newMid - mid;
                        mid = newMid;
                    }
                }
            }
        }
        return new ArrayList<>(seconds.values());
    }

    private static double number(JsonNode data, String name) {
        return Double.parseDouble(data.path(name).asString());
    }

    private static double explained(List<double[]> seconds, int factor, int lead) {
        int count = seconds.size() - lead;
        double[] x = centred(IntStream.range(0, count)
                .mapToDouble(at -> seconds.get(at)[factor])
                .toArray());
        double[] y = centred(IntStream.range(0, count)
                .mapToDouble(at -> seconds.get(at + lead)[MOVE])
                .toArray());
        return dot(x, y) * dot(x, y) / dot(x, x) / dot(y, y);
    }

    private static double[] centred(double[] values) {
        double mean = Arrays.stream(values).average().orElseThrow();
        return Arrays.stream(values).map(value -> value - mean).toArray();
    }

    private static double dot(double[] left, double[] right) {
        return IntStream.range(0, left.length)
                .mapToDouble(at -> left[at] * right[at])
                .sum();
    }
}
