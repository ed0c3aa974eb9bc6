package org.calx.index.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.calx.index.barometer.Elasticity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FactorForecastTest {
    private static final int DAYS = 70;
    private static final int HOURS = 24;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void dayAheadPricesFollowTheLoadAndNeverSeeTheirOwnDay() {
        double[] load = new double[DAYS * HOURS];
        double[] weather = random.doubles(DAYS, -10, 10).toArray();
        Arrays.setAll(load, at -> 50 + 10 * Math.sin(2 * Math.PI * at / HOURS) + weather[at / HOURS]);
        double[] prices = Arrays.stream(load)
                .map(each -> each * each / 50 + random.nextGaussian())
                .toArray();
        DayAhead model = new DayAhead(prices, List.of(load), 10);
        double error = 0;
        double naiveError = 0;
        for (int at = (DAYS - 10) * HOURS; at < prices.length; at++) {
            error += Math.abs(prices[at] - model.at(at / HOURS * HOURS)[at % HOURS]);
            naiveError += Math.abs(prices[at] - prices[at - HOURS]);
        }
        assertThat(error / naiveError).isLessThan(0.4);

        int origin = (DAYS - 3) * HOURS;
        Arrays.fill(prices, origin, prices.length, 900);
        double[] laterLoad = load.clone();
        Arrays.fill(laterLoad, origin + HOURS, load.length, 5);
        assertThat(new DayAhead(prices, List.of(laterLoad), 10).at(origin)).isEqualTo(model.at(origin));
    }

    @Test
    void factorsThatKnowNothingLeaveTheLastValueAndItsIntervalsHold() {
        double[] prices = new double[300];
        Arrays.setAll(prices, at -> at == 0 ? 2 : prices[at - 1] * Math.exp(0.01 * random.nextGaussian()));
        PriceOutlook outlook =
                PriceOutlook.of(prices, List.of(random.doubles(300).toArray(), new double[300]), 1);
        assertThat(outlook.next().value()).isEqualTo(prices[299]);
        assertThat(outlook.coverage()).isCloseTo(0.95, within(0.04));
    }

    @Test
    void aJobCountsInEachHourForTheTimeThatItRuns(@TempDir Path folder) throws IOException {
        Path trace = Files.writeString(
                folder.resolve("jobs.csv"), "submit_s,duration_s,gpus\n0,5400,8\n4500,900,4\n10800,60,1\n");
        assertThat(JobDemand.read(trace).values()).containsExactly(8, 4 + 1, 0);
    }

    private static SeriesFile.Series hourly(Path folder, String rows) throws IOException {
        Path file = Files.writeString(folder.resolve("power.csv"), "date,price,load\n" + rows);
        return SeriesFile.read(file, null, List.of("load")).values().iterator().next();
    }

    @Test
    void emptyCellsAreFilledFromEarlierRowsAndTheSkippedHourMayBeEmpty(@TempDir Path folder) throws IOException {
        SeriesFile.Series series = hourly(folder, """
            2026-03-28 23:00,9,
            2026-03-29 00:00,10,50
            2026-03-29 01:00,12,52
            2026-03-29 02:00,,
            2026-03-29 03:00,16,56
            2026-03-29 04:00,N/A,57
            2026-03-29 05:00,20,
            2026-03-29 06:00,N/A,59
            2026-03-29 07:00,,
            """);
        assertThat(series.values()).containsExactly(10, 12, 14, 16, 16, 20);
        assertThat(series.factors().get("load")).containsExactly(50, 52, 54, 56, 57, 57, 59);
        assertThat(series.times().getFirst()).contains("03-29");
        assertThat(series.notes()).hasSize(3).anyMatch(note -> note.contains("load is empty in 1 row"));
    }

    @Test
    void missingHoursBeforeTomorrowsFactorsGetNoPrices(@TempDir Path folder) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int hour = 0; hour < 72; hour++) {
            if (hour < 48 || hour >= 56) {
                rows.append("2026-01-1%d %02d:00,%s,50\n".formatted(hour / HOURS, hour % HOURS, hour < 48 ? "30" : ""));
            }
        }
        SeriesFile.Series series = hourly(folder, rows.toString());
        assertThat(series.values()).hasSize(48);
        assertThat(series.steps().time(1)).isEqualTo("2026-01-12T00:00");
        assertThat(series.factors().get("load")).hasSize(72);
    }

    @Test
    void theDayAheadModelAppliesOnTheDayThatLosesAnHour(@TempDir Path folder) throws IOException {
        int horizon = hourly(folder, "2026-03-28 22:00,9,50\n2026-03-28 23:00,9,50\n")
                .steps()
                .place(HOURS);
        double[] load = random.doubles(20 * HOURS).toArray();
        assertThat(horizon).isEqualTo(25);
        assertThat(DayAhead.suits(200 * HOURS, HOURS, horizon, new Factors(List.of(load), List.of())))
                .isTrue();
        double[] ahead = new DayAhead(load, List.of(load), 0).forecast(load, horizon);
        assertThat(ahead[HOURS]).isFinite().isEqualTo(ahead[0]);
    }

    @Test
    void aRandomWalkOfDemandKeepsTheLastValue() {
        double[] gpus = new double[120];
        Arrays.setAll(gpus, at -> at == 0 ? 100 : gpus[at - 1] + random.nextGaussian());
        assertThat(SeriesForecast.of(gpus, 1, 1, null, Factors.NONE).chosenOrNaive())
                .isEqualTo("naive");
    }

    /** Demand falls by 0.7 % for 1 % of price, but busy hours and bursts of demand raise the price. */
    @Test
    void anInstrumentFindsTheElasticityThatLeastSquaresMisses() {
        double[] power = random.doubles(DAYS * HOURS, -0.2, 0.2).toArray();
        double[] prices = new double[power.length];
        double[] gpus = new double[power.length];
        for (int at = 0; at < power.length; at++) {
            double demand = Math.sin(2 * Math.PI * at / HOURS) + 0.1 * random.nextGaussian();
            prices[at] = Math.exp(power[at] + 0.5 * demand);
            gpus[at] = 100 * Math.exp(demand) * Math.pow(prices[at], -0.7);
        }
        assertThat(Elasticity.ofLevels(gpus, prices, power, HOURS).value()).isCloseTo(-0.7, within(0.1));
        // The bias is the covariance of price and bursts over the price's variance: 0.005 / (0.16 / 12 + 0.0025).
        assertThat(Elasticity.ofLevels(gpus, prices, prices, HOURS).value()).isCloseTo(-0.7 + 0.316, within(0.1));
        Arrays.setAll(prices, at -> 2 + at % HOURS);
        assertThatThrownBy(() -> Elasticity.ofLevels(gpus, prices, prices, HOURS))
                .hasMessageContaining("does not change");
    }
}
