package org.calx.index.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.index.input.ObservationCsv;
import org.calx.index.methodology.Methodology;
import org.calx.index.run.IndexRun;
import org.calx.index.venue.IndexValues;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty providers list H100 at 2.50 on the 21 fixing days of a month. */
class RentalBlendTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 9, 1);
    private static final int DAYS = 21;
    private static final double LIMIT_GPU_HOURS = 7_500 * 730;

    @TempDir
    Path folder;

    private final List<String> observations = new ArrayList<>(List.of(ObservationCsv.HEADER));
    private final List<String> rentals = new ArrayList<>(List.of(String.join(",", RentalRow.COLUMNS)));
    private boolean areApproved = true;
    private double laterListPrice = 2.50;

    private void rent(int day, String buyer, String provider, String term, double price, long hours) {
        rentals.add("%s,%s,%s,%s,US,H100,%s,USD,%s,%s,%s,0"
                .formatted(
                        FIRST.plusDays(day), rentals.size(), buyer, provider, term, price, hours, areApproved ? 1 : 0));
    }

    private void rentInPairs(int day, int pairs, double price, long hoursEach) {
        IntStream.range(0, pairs).forEach(pair -> rent(day, "b" + pair, "p" + pair, "on-demand", price, hoursEach));
    }

    private static String observation(int day, String kind, String provider, double price, String source) {
        return "%s,%s,%s,%s,US,H100,1,on-demand,USD,gpu-hour,%s,%s,%s,0"
                .formatted(
                        FIRST.plusDays(day), kind, provider, provider, price, "trade".equals(kind) ? "1" : "", source);
    }

    private List<Double> fixings() throws IOException {
        return fixings(Methodology.CALX_3);
    }

    private List<Double> fixings(Methodology rules) throws IOException {
        List<String> all = new ArrayList<>(observations);
        for (int day = 0; day < DAYS; day++) {
            for (int cloud = 0; cloud < 20; cloud++) {
                all.add(observation(day, "list", "cloud" + cloud, day < 2 ? 2.50 : laterListPrice, "direct"));
            }
        }
        IndexRun.compute(
                List.of(
                        Files.write(folder.resolve("lists.csv"), all),
                        Files.write(folder.resolve("rentals.csv"), rentals)),
                rules,
                folder);
        return IndexValues.ofFixings(folder).stream()
                .filter(value -> "H100".equals(value.index()))
                .map(value -> value.priceMicros() / 1e6)
                .toList();
    }

    private double gainAtThePositionLimit() throws IOException {
        return LIMIT_GPU_HOURS * (fixings().stream().collect(Collectors.averagingDouble(price -> price)) - 2.50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"calx-grid", "desk"})
    void fifteenRentedHoursMoveNothingInEitherFormAndAreFlagged(String source) throws IOException {
        for (int day = 0; day < 3; day++) {
            for (int provider = 0; provider < 5; provider++) {
                double price = day < 2 ? 2.50 : 3.25;
                rent(day, "buyer", "p" + provider, "on-demand", price, 1);
                observations.add(observation(day, "trade", "p" + provider, price, source));
            }
        }

        assertThat(fixings()).hasSize(DAYS).containsOnly(2.50);
        assertThat(Files.readAllLines(folder.resolve(RentalReport.FILE)))
                .anyMatch(line -> line.matches("2026-09-03,H100,.*,1"));
        assertThat(fixings(Methodology.CALX_1).get(2))
                .as("a released version never changes")
                .isEqualTo(3.25);
    }

    @Test
    void longLeasesDoNotHoldBackARiseOfListPrices() throws IOException {
        laterListPrice = 3.25;
        IntStream.range(0, 5).forEach(pair -> rent(2, "b" + pair, "p" + pair, "long", 2.50, 8_000));

        assertThat(fixings().subList(2, DAYS)).containsOnly(3.25);
    }

    @Test
    void rentalsCountOnceAndOnTheirDayOnly() throws IOException {
        rentInPairs(1, 4, 2.40, 1_000);
        rentals.add(rentals.getLast());

        // 4,000 hours weigh 1 %: 0.99 * 2.50 + 0.01 * 2.40.
        assertThat(fixings()).startsWith(2.50, 2.499, 2.50);
    }

    @Test
    void everyFloorMustBeMetByRealRentals() throws IOException {
        rentInPairs(0, 3, 2.60, 166);
        for (int party = 0; party < 6; party++) {
            rent(1, "b" + party % 2, "p" + party, "on-demand", 2.60, 1_000);
            rent(2, "b" + party, "p" + party % 2, "on-demand", 2.60, 1_000);
            rent(3, "b" + party, "p" + party, "on-demand", 2.60, party < 2 ? 1_000 : 23);
            rent(4, "b" + party, "b" + party, "on-demand", 2.60, 1_000);
            rent(5, "b" + party, "p" + party, "on-demand", 2.60, 1_000);
            rentals.add(rentals.removeLast().replaceFirst("0$", "1"));
        }

        assertThat(fixings()).hasSize(DAYS).containsOnly(2.50);
    }

    @Test
    void onePartyMovesAFixingByATenthOfAPercentAtMost() throws IOException {
        rentInPairs(0, 3, 2.50, 200);
        IntStream.range(0, 9).forEach(provider -> rent(0, "whale", "q" + provider, "on-demand", 9, 1_000_000));

        assertThat(fixings()).startsWith(2.5025, 2.50);
    }

    @Test
    void theLargestMoveOfAMonthCostsMoreThanItGainsUnlessTheRentComesBack() throws IOException {
        IntStream.range(0, DAYS).forEach(day -> rentInPairs(day, 5, 2.625, 8_000));
        double overpaid = DAYS * 5 * 8_000 * (2.625 - 2.50);

        assertThat(overpaid).isEqualTo(105_000);
        assertThat(gainAtThePositionLimit()).isCloseTo(68_437.50, within(0.01)).isLessThan(overpaid);
        assertThat(RentalReport.divergences(folder, FIRST.minusDays(1)))
                .filteredOn(text -> text.contains("H100 on"))
                .hasSize(DAYS);

        IntStream.range(0, DAYS).forEach(day -> rentInPairs(day, 50, 250, 1_000_000));
        assertThat(fixings()).as("no number of accomplices reaches one percent").containsOnly(2.5125);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 250})
    void anyNumberOfUnapprovedAccountsGainsLessThanThePositionsFees(double price) throws IOException {
        // Two approved pairs stay below the floor, which the others must not unlock for them.
        IntStream.range(0, DAYS).forEach(day -> rentInPairs(day, 2, price, 8_000));
        areApproved = false;
        IntStream.range(0, DAYS).forEach(day -> rentInPairs(day, 50, price, 1_000_000));

        assertThat(Math.abs(gainAtThePositionLimit()))
                .isCloseTo(5_475, within(0.01))
                .isLessThan(7_500 * (0.75 + 0.40));
    }

    @Test
    void twoOfTwentyProvidersMoveAMonthByOnePercentWithListPricesAlone() throws IOException {
        fixings();
        Path lists = folder.resolve("lists.csv");
        Files.write(
                lists,
                Files.readAllLines(lists).stream()
                        .map(line ->
                                line.matches("(?!2026-09-01).*,cloud[01],.*") ? line.replace(",2.5,", ",2.775,") : line)
                        .toList());

        IndexRun.compute(List.of(lists), Methodology.CALX_3, folder);

        // A tenth of the panel asks 11 % more.
        assertThat(IndexValues.ofFixings(folder))
                .filteredOn(
                        value -> "H100".equals(value.index()) && value.date().isAfter(FIRST))
                .hasSize(DAYS - 1)
                .allSatisfy(value -> assertThat(value.priceMicros()).isBetween(2_525_000L, 2_527_500L));
    }

    @Test
    void damagedRowsAreRejectedAndNoFixingLeavesTheCap() throws IOException {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<String> damage = List.of("", "-1", "0", "x", "1e99", "999999999", "0.000001", "2026-13-01", "算力");
        for (int row = 0; row < 2_000; row++) {
            rent(
                    random.nextInt(DAYS),
                    "a" + random.nextInt(30),
                    "a" + random.nextInt(30),
                    "on-demand",
                    1 + random.nextInt(5),
                    random.nextInt(9_000));
            String[] cells = rentals.removeLast().split(",");
            cells[random.nextInt(cells.length)] = damage.get(random.nextInt(damage.size()));
            rentals.add(String.join(",", cells));
        }

        assertThat(fixings()).as("seed %d", seed).hasSize(DAYS).allMatch(price -> price >= 2.4875 && price <= 2.5125);
        assertThat(folder.resolve("rejected.csv")).content().contains("price must be a number above 0");
    }
}
