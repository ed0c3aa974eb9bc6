package org.calx.venue.internal.fixing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.index.internal.power.PowerReading;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.power.Holidays;
import org.calx.index.power.PowerAverages;
import org.calx.index.power.PowerBlock;
import org.calx.index.power.PowerPrice;
import org.calx.index.power.PowerPriceReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often real base and peak fixings are held if each hold is released, and how many unit errors are caught. Skips without the reference data. */
class HoldRateTest {
    private static final Path DATA = Path.of(System.getProperty("calx.data", "../../../shared/data"));
    /** The first leaves the prices as they are. */
    private static final double[] ERRORS = {1, 0.001, 1_000, 0.1, 10};

    private final int[] held = new int[ERRORS.length];
    private int fixings;
    private int negative;
    private int negativeHeld;

    @ParameterizedTest
    @CsvSource({
        "elec_cn_shandong/shandong_hourly.csv, Asia/Shanghai",
        "elec_de_lu_day_ahead/de_lu_day_ahead.csv.gz, Europe/Berlin",
        "elec_cz_day_ahead/cz_day_ahead_1h.csv.gz, Europe/Prague",
        "elec_epf_factors/epf_factors.csv.gz, UTC",
        "elec_europe_zones/europe_day_ahead.csv.gz, Europe/Berlin"
    })
    void realPricesPassAndUnitErrorsDoNot(String name, ZoneId time) {
        Path file = DATA.resolve(name);
        assumeTrue(Files.isRegularFile(file), "needs the reference data " + file);
        Map<String, List<PowerPrice>> zones = new TreeMap<>();
        PowerReading reading = PowerPriceReader.readSource(
                file,
                "zone",
                time,
                List.of(),
                PowerSource.DEFAULT,
                price -> zones.computeIfAbsent(price.zone(), _ -> new ArrayList<>())
                        .add(price),
                _ -> {});
        zones.values().forEach(prices -> count(prices, time));
        System.out.printf(
                "%s: %d zones, %d fixings, held %s when multiplied by %s; %d of %d negative ones held%n",
                name, zones.size(), fixings, Arrays.toString(held), Arrays.toString(ERRORS), negativeHeld, negative);

        assertThat(reading.doubt()).isEmpty();
        assertThat(held[0]).isLessThanOrEqualTo(fixings / 100);
        assertThat(Math.min(held[1], held[2])).isGreaterThanOrEqualTo(fixings * 99 / 100);
    }

    private void count(List<PowerPrice> prices, ZoneId time) {
        PowerAverages averages = new PowerAverages(time, Holidays.of("none").orElseThrow());
        Map<String, Long> maxByDay = new HashMap<>();
        for (PowerPrice price : prices) {
            averages.add(price);
            maxByDay.merge(
                    LocalDate.ofInstant(price.start(), time).toString(), Math.abs(price.priceMicros()), Math::max);
        }
        Map<PowerBlock, List<Long>> earlier =
                Map.of(PowerBlock.BASE, new ArrayList<>(), PowerBlock.PEAK, new ArrayList<>());
        for (PowerAverages.Average day : averages.all()) {
            if (maxByDay.containsKey(day.period()) && day.missingMinutes() == 0 && earlier.containsKey(day.block())) {
                check(day.priceMicros(), maxByDay.get(day.period()), earlier.get(day.block()));
                earlier.get(day.block()).add(day.priceMicros());
            }
        }
    }

    private void check(long priceMicros, long maxMicros, List<Long> earlier) {
        fixings++;
        negative += priceMicros < 0 ? 1 : 0;
        for (int at = 0; at < ERRORS.length; at++) {
            if (Plausibility.ofPower(
                            Math.round(priceMicros * ERRORS[at]),
                            Math.round(maxMicros * ERRORS[at]),
                            earlier.isEmpty() ? List.of(priceMicros) : earlier,
                            FixingRules.Review.DEFAULT.powerFactor())
                    .isPresent()) {
                held[at]++;
                negativeHeld += at == 0 && priceMicros < 0 ? 1 : 0;
            }
        }
    }
}
