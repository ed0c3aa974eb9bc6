package org.calx.index.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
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
}
