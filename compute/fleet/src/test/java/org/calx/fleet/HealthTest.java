package org.calx.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.calx.app.CsvTable;
import org.calx.fleet.health.Anomaly;
import org.calx.fleet.health.FaultLog;
import org.calx.fleet.health.FaultLog.Change;
import org.calx.fleet.health.FaultReplay;
import org.calx.fleet.health.FaultReplay.Policy;
import org.calx.fleet.health.NodeTwin;
import org.calx.fleet.health.Reading;
import org.calx.fleet.health.RiskBacktest;
import org.junit.jupiter.api.Test;

/** Faults and repairs are real. Telemetry is simulated from real distributions, and its anomalies are injected. */
class HealthTest {
    private static final double NO_BUY_IN = Double.POSITIVE_INFINITY;
    private static final int DAY_S = 86_400;

    private final NodeTwin twin = new NodeTwin();
    private final Set<Anomaly> seen = EnumSet.noneOf(Anomaly.class);
    private long nowS;
    private long energyJ;

    private static FaultLog realFaults() {
        return FaultLog.read(TestData.shared("gpu_faults_infinitehbd/faults.csv.gz"));
    }

    @Test
    void sparesOrBuyingInRaiseRealAvailabilityToThreeNines() {
        FaultLog log = realFaults();

        assertThat(FaultReplay.run(log, 400, new Policy(0, 0, NO_BUY_IN, 1)).availability())
                .as("the data set's provenance note gives 2.31 % of time lost")
                .isCloseTo(1 - 0.0231, within(0.0001));
        assertThat(FaultReplay.run(log, 400, new Policy(32, 0.01, NO_BUY_IN, 1)).availability())
                .isGreaterThan(0.999);
        assertThat(FaultReplay.run(log, 400, new Policy(0, 0.01, 1 / 24d, 1.5)).availability())
                .isGreaterThan(0.999);
    }

    @Test
    void aSecondFaultIsBoughtInOnceTheSpareIsUsed() {
        List<Change> changes = List.of(new Change(1, 1, true), new Change(2, 2, true), new Change(6, 1, false));

        FaultReplay.Result result = FaultReplay.run(new FaultLog(changes, 3, 10), 5, new Policy(1, 0.25, 1, 2));

        assertThat(result.availability()).isCloseTo(1 - (0.25 + 1) / (4 * 10), within(1e-12));
        assertThat(result.buyInCost()).isCloseTo(3 * 2.0 / (5 * 10), within(1e-12));
    }

    @Test
    void theTwinBeatsFailedLatelyOnTheHalfYearThatItWasNotFittedTo() {
        RiskBacktest backtest = new RiskBacktest(realFaults(), 400);

        assertThat(backtest.twin().auc()).isGreaterThan(backtest.failedLately().auc());
        assertThat(backtest.twin().averagePrecision())
                .isGreaterThan(backtest.failedLately().averagePrecision());
    }

    @Test
    void aRepairedNodeIsOnProbationForAWeek() {
        double usualRisk = twin.failureRisk(0);
        twin.fail();
        assertThat(twin.healthIndex(0)).isZero();

        twin.repair(DAY_S);

        assertThat(twin.state(7 * DAY_S)).isEqualTo(NodeTwin.State.PROBATION);
        assertThat(twin.state(8 * DAY_S)).isEqualTo(NodeTwin.State.HEALTHY);
        assertThat(twin.failureRisk(8 * DAY_S)).isStrictlyBetween(usualRisk, twin.failureRisk(DAY_S));
    }

    private void run(int seconds, int temperatureC, int powerW, int memoryPercent, boolean advances) {
        for (int passed = 0; passed < seconds; passed += 10) {
            nowS += 10;
            energyJ += advances ? 10L * powerW : 0;
            twin.observe(new Reading(
                    nowS,
                    Optional.of(temperatureC),
                    Optional.of(powerW),
                    Optional.of(powerW > 200 ? 100 : 0),
                    Optional.of(memoryPercent),
                    Optional.of(energyJ)));
            seen.addAll(twin.anomalies());
        }
    }

    @Test
    void aWeekAtRealPowersAndTemperaturesHasNoAnomaly() {
        CsvTable quantiles = CsvTable.read(TestData.shared("gpu_telemetry_acme_quantiles/quantiles.csv.gz"));
        Random random = TestData.random();
        while (nowS < 7 * DAY_S) {
            int row = random.nextInt(quantiles.size());
            run(
                    60,
                    (int) quantiles.number(row, "kalos_gpu_temp_c"),
                    (int) quantiles.number(row, "kalos_gpu_power_w"),
                    80,
                    true);
        }

        assertThat(seen).isEmpty();
    }

    /** Cards state limits from 85 to 93 °C. */
    @Test
    void aCardThatAlwaysRunsHotIsSold() {
        run(600, 86, 400, 80, true);

        assertThat(twin.anomalies()).containsExactly(Anomaly.OVERHEATING);
        assertThat(twin.state(nowS)).isEqualTo(NodeTwin.State.HEALTHY);
    }

    @Test
    void eachInjectedAnomalyIsFoundAndEndsWithItsCause() {
        for (int cycle = 0; cycle < 10; cycle++) {
            run(600, 40, 100, 80, true);
            run(600, 60, 400, 80, true);
        }
        run(30, 90, 400, 80, true);
        run(7_200, 60, 400, 80, true);
        assertThat(seen).as("a spike, and steady training").isEmpty();

        run(400, 75, 400, 80, true);
        assertThat(twin.anomalies()).containsExactly(Anomaly.COOLING_DEGRADED);
        run(100, 88, 400, 80, true);
        assertThat(twin.anomalies()).contains(Anomaly.OVERHEATING);
        assertThat(twin.state(nowS)).isEqualTo(NodeTwin.State.DEGRADED);
        run(4_000, 60, 400, 5, true);
        assertThat(twin.anomalies()).containsExactly(Anomaly.MINING_LIKE);
        run(10, 40, 100, 0, true);
        run(200, 40, 100, 0, false);
        assertThat(twin.anomalies()).containsExactly(Anomaly.STALE_EXPORTER);
        run(10, 40, 100, 0, true);
        assertThat(twin.state(nowS)).isEqualTo(NodeTwin.State.HEALTHY);
    }
}
