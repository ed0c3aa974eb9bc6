package org.calx.index.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.calx.index.SharedData;
import org.calx.index.internal.evidence.FixingEvidence;
import org.calx.index.methodology.Methodology;
import org.calx.report.Seeds;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code calx-4} and {@code calx-5} on simulated prices. Unless a test says otherwise, seven clouds list 2.50. */
class HierarchyTest {
    private static final int DAYS = 31;

    @TempDir
    Path folder;

    private final Market market = new Market();
    private final List<String> rentals = new ArrayList<>(
            List.of("date,rental,buyer,provider,region,model,term,currency,price,gpu_hours,approved,generated"));

    @ParameterizedTest
    @CsvSource({
        // Rents are 1.25 above the lists, and each vote beyond five takes a tenth of the weight.
        "5, 5, 24, 1, 2.5", "10, 5, 24, 1, 3.125", "20, 4, 24, 1, 3.75", "20, 2, 24, 1, 3.75",
        "20, 4, 12, 1, 3.125", "20, 1, 24, 1, 2.5", "500, 50, 9000, 0, 2.5", "1, 1, 900000, 1, 2.5"
    })
    void weightGrowsWithIndependentRenters(int buyers, int sellers, int hours, int approved, double fixing)
            throws IOException {
        list(7);
        IntStream.range(0, buyers).forEach(buyer -> rent(1, buyer, buyer % sellers, 3.75, hours, approved));
        Map<String, String[]> fixings = compute(Methodology.CALX_4);
        assertThat(IntStream.of(0, 1, 7, 8).mapToObj(day -> Market.value(fixings, day)))
                .containsExactly(2.5, fixing, fixing, 2.5);
    }

    @Test
    void aRenterWhoJoinsAndASellerWhoDumpsMoveNothing() throws IOException {
        list(7);
        IntStream.range(0, 10).forEach(buyer -> rent(1, buyer, buyer % 2, 3.75, 168, 1));
        rent(2, 10, 2, 7, 100_000, 1);
        IntStream.range(0, 5).forEach(half -> rent(3, 2 * half, 0, 0.10, 168, 1));
        Map<String, String[]> fixings = compute(Methodology.CALX_4);
        assertThat(IntStream.of(1, 2, 3).mapToObj(day -> Market.value(fixings, day)))
                .containsOnly(3.125);
        // Five buyers with 24 hours a day each decide half of the fixing.
        assertThat(evidence(1).weights().costGpuHours()).isEqualTo(240);
    }

    @ParameterizedTest
    @CsvSource({"1, 2.5", "2, 2.5", "3, 3"})
    void oneRenterBetweenTwoCampsDoesNotChooseTheFixing(int joiners, double fixing) throws IOException {
        list(7);
        IntStream.range(0, 20).forEach(buyer -> rent(1, buyer, buyer % 4, buyer % 2 == 0 ? 2.5 : 3, 168, 1));
        IntStream.range(0, joiners).forEach(joiner -> rent(2, 20 + joiner, 1, 3, 24, 1));

        assertThat(Market.value(compute(Methodology.CALX_4), 2)).isEqualTo(fixing);
    }

    @ParameterizedTest
    // The movers go from 2.50 to 2.75, and the fixing is the owners' geometric mean.
    @CsvSource({"1, 1, 2.75", "2, 1, 2.622", "3, 1, 2.5807", "4, 2, 2.622", "4, 4, 2.75"})
    void fewSourcesStillMoveTheFixing(int owners, int movers, double fixing) throws IOException {
        for (int owner = 0; owner < owners; owner++) {
            offer(0, owner, "US", 1, 2.5);
            offer(1, owner, "US", 1, owner < movers ? 2.75 : 2.5);
        }

        assertThat(Market.value(compute(Methodology.CALX_4_FEW), 1)).isCloseTo(fixing, within(0.0005));
    }

    @Test
    void tradesRankAboveFirmOffersAndThoseAboveLists() throws IOException {
        list(7);
        IntStream.range(0, 10).forEach(owner -> IntStream.of(1, 2, 3)
                .forEach(day -> market.row(
                        day, "executable", "e" + owner, "US", 1, "on-demand", "USD", "gpu-hour", "3", "120", "desk")));
        IntStream.range(0, 3).forEach(owner -> market.trade(2, "t" + owner, 4, 240, false));
        IntStream.range(0, 5).forEach(owner -> market.trade(3, "t" + owner, 4, 240, false));
        Map<String, String[]> fixings = compute(Methodology.CALX_4);
        // Three contributors have nine votes, which weigh 0.4.
        assertThat(IntStream.of(1, 2, 3)
                        .mapToObj(day -> Market.value(fixings, day) + " " + Market.status(fixings, day)))
                .containsExactly("3.0 executable", "3.4 executable", "4.0 trades");
    }

    @Test
    void relistingMovesNothingAndIsDoubtedUnderEarlierRules() throws IOException {
        list(6);
        IntStream.range(0, DAYS)
                .forEach(day ->
                        offer(day, 6, "US", 1 + day / 3, List.of(2.5, 2.8, 3.14).get(day % 3)));
        Map<String, String[]> fixings = compute(Methodology.CALX_4);
        assertThat(IntStream.range(0, DAYS).mapToObj(day -> Market.value(fixings, day)))
                .containsOnly(2.5);
        for (Methodology rules : List.of(Methodology.CALX_1, Methodology.CALX_2, Methodology.CALX_3)) {
            compute(rules);
            assertThat(evidence(0).doubt()).isEmpty();
            assertThat(evidence(DAYS - 1).doubt()).as(rules.name()).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({"feed via:/2026-03-03, 2.5", "feed via:other-page, 2.656"})
    void onlyADeclaredCorrectionIsNoMove(String source, double fixing) throws IOException {
        list(5);
        for (int owner = 5; owner < 10; owner++) {
            offer(0, owner, "US", 1, 2.5);
            market.row(1, "list", "p" + owner, "US", 1, "on-demand", "USD", "gpu-hour", "2.822", "", source);
        }
        // Half of the owners rise, which gives the root of 2.5 times 2.822.
        assertThat(Market.value(compute(Methodology.CALX_4), 1)).isCloseTo(fixing, within(0.0005));
    }

    @RepeatedTest(20)
    void anyListingsThatEndWhereTheyBeganLeaveTheIndex() throws IOException {
        Random random = Seeds.random();
        for (int day = 0; day <= 2 * DAYS; day++) {
            for (int owner = 0; owner < 10; owner++) {
                if (day % (2 * DAYS) == 0 && owner < 7) {
                    offer(day, owner, "US", 1, 2.2 + owner / 10.0);
                } else if (day % (2 * DAYS) != 0 && random.nextInt(3) > 0) {
                    offer(
                            day,
                            owner,
                            random.nextBoolean() ? "US" : "DE",
                            1 << random.nextInt(4),
                            random.nextInt(180, 340) / 100.0);
                }
            }
        }
        Map<String, String[]> fixings = compute(Methodology.CALX_4);
        assertThat(Market.value(fixings, 2 * DAYS)).isEqualTo(Market.value(fixings, 0));
        assertThat(FixingEvidence.read(folder.resolve("out"), Market.DAY))
                .allMatch(row -> row.doubt().isEmpty());
    }

    /** Three renters are approved on day 1, and fifteen on day 2. Their votes lapse on day 9, and lists rise by a tenth on day 10. */
    @Test
    void approvalsMoveNoIndexAndRentsFallBackOnTheirLastSpread() throws IOException {
        listWithARise();
        rent(0, 0, 0, 1.85, 24, 0);
        IntStream.range(0, 15).forEach(buyer -> rent(1, buyer, buyer % 3, 1.85, 24, buyer < 3 ? 1 : 0));
        IntStream.range(0, 15).forEach(buyer -> rent(2, buyer, buyer % 3, 1.85, 24, 1));
        rent(10, 0, 0, 0.01, 9_000, 1);
        Map<String, String[]> fixings = compute(Methodology.CALX_5);

        assertThat(IntStream.range(0, 10).mapToObj(day -> Market.value(fixings, day)))
                .containsOnly(2.5);
        assertThat(IntStream.of(0, 1, 2, 9, 10)
                        .mapToObj(day -> fixings.get(Market.DAY.plusDays(day) + " H100-RENT"))
                        .map(cells -> Double.parseDouble(cells[2]) + " " + cells[6]))
                .containsExactly("1.85 plain", "1.85 plain", "1.85 trades", "1.85 model", "2.035 model");
    }

    /** Ten renters at 2.00 have half of the weight when it is frozen. Then twenty pay 2.00 and 3.00, and all leave. */
    @Test
    void aFrozenBlendMovesOnlyWithPrices() throws IOException {
        listWithARise();
        IntStream.range(0, 10).forEach(buyer -> rent(1, buyer, buyer % 2, 2, 24, 1));
        IntStream.range(0, 20).forEach(buyer -> rent(2, buyer, buyer % 2, 2, 24, 1));
        IntStream.range(0, 20).forEach(buyer -> rent(3, buyer, buyer % 2, 3, 24, 1));
        List<Path> inputs = List.of(
                market.write(folder),
                Files.write(folder.resolve("rentals.csv"), rentals),
                Files.writeString(
                        folder.resolve("frozen.csv"), "weights_frozen_after\n" + Market.DAY.plusDays(1) + "\n"));
        Map<String, String[]> fixings = Market.fixings(inputs, Methodology.CALX_4, folder.resolve("out"));

        assertThat(IntStream.of(0, 1, 2, 3, 10).mapToObj(day -> Market.value(fixings, day)))
                .containsExactly(2.5, 2.25, 2.25, 2.75, 3.025);
        assertThat(evidence(10).doubt()).isEmpty();
    }

    @ParameterizedTest
    // From two movers on, the fixing is the owners' geometric mean.
    @CsvSource({"5, 1, 3.5, 2.5", "20, 1, 3.5, 2.5", "20, 1, 1.5, 2.5", "20, 2, 3.5, 2.5855", "20, 4, 2, 2.3909"})
    void twoOwnersMoveTheListIndexAndOneDoesNot(int owners, int movers, double price, double fixing)
            throws IOException {
        for (int owner = 0; owner < owners; owner++) {
            offer(0, owner, "US", 1, 2.5);
            offer(1, owner, "US", 1, owner < movers ? price : 2.5);
        }
        assertThat(Market.value(compute(Methodology.CALX_5), 1)).isCloseTo(fixing, within(0.0005));
    }

    /** These list prices are real. */
    @Test
    void theListIndexRoseInTheSummerOf2026() throws IOException {
        Map<String, String[]> fixings = Market.fixings(
                List.of(SharedData.file("gpu_rental_prices_open/gpu_rental_open.csv.gz")), Methodology.CALX_5, folder);

        assertThat(Market.value(fixings, LocalDate.of(2026, 8, 6), "H100"))
                .isGreaterThan(1.04 * Market.value(fixings, LocalDate.of(2026, 7, 6), "H100"));
    }

    private void listWithARise() {
        IntStream.range(0, DAYS).forEach(day -> IntStream.range(0, 7)
                .forEach(owner -> offer(day, owner, "US", 1, day < 10 ? 2.5 : 2.75)));
    }

    private void list(int owners) {
        IntStream.range(0, DAYS)
                .forEach(day -> IntStream.range(0, owners).forEach(owner -> offer(day, owner, "US", 1, 2.5)));
    }

    private void offer(int day, int owner, String region, int gpus, double price) {
        market.row(
                day,
                "list",
                "p" + owner,
                region,
                gpus,
                "on-demand",
                "USD",
                "gpu-hour",
                Double.toString(price),
                "",
                "p" + owner);
    }

    private void rent(int day, int buyer, int seller, double price, int hours, int approved) {
        rentals.add("%s,%d,b%d,s%d,US,H100,on-demand,USD,%s,%d,%d,0"
                .formatted(Market.DAY.plusDays(day), rentals.size(), buyer, seller, price, hours, approved));
    }

    private Map<String, String[]> compute(Methodology rules) throws IOException {
        List<Path> inputs = List.of(market.write(folder), Files.write(folder.resolve("rentals.csv"), rentals));
        return Market.fixings(inputs.subList(0, rentals.size() > 1 ? 2 : 1), rules, folder.resolve("out"));
    }

    private FixingEvidence evidence(int day) throws IOException {
        return FixingEvidence.read(folder.resolve("out"), Market.DAY.plusDays(day))
                .getFirst();
    }
}
