package org.calx.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.service.Problem;
import org.calx.venue.internal.fixing.FixingRules;
import org.calx.view.InstrumentView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds and corrections under the rules that a new venue starts with. Power costs 80 on every day unless a test says otherwise. */
class FixingReviewTest extends IndexedVenue {
    private static final String POWER = "DEBASE";

    @Override
    void configure() {
        ConfigFile file = ConfigFile.readWithAnyKeys(venue.folder.config());
        publisher.useRules(FixingRules.read(file.overlaid("services.index")));
    }

    @Test
    void onlyTheLastFixingOfAMonthHasTheExpiryWindow() throws IOException {
        Files.writeString(
                venue.folder.config(), "services.index.review.expiry-window = 45m\n", StandardOpenOption.APPEND);
        configure();
        power(29, "80");
        power(30, "90");
        runUntil("2026-06-30T19:00:00Z");
        assertFixing(POWER, 29, 80_000_000, FixingStatus.PRELIMINARY);
        assertFixing(POWER, 30, 90_000_000, FixingStatus.PRELIMINARY);

        runUntil("2026-06-30T20:00:00Z");
        assertFixing(POWER, 30, 90_000_000, FixingStatus.FINAL);
    }

    @Test
    void aHeldDayMovesNoPriceAndStopsItsMonthUntilReleased() throws IOException {
        for (int day = 1; day <= 30; day++) {
            power(day, day == 15 ? "980" : "80");
        }
        run();
        InstrumentView june =
                operator.venue().listings().bySymbol("DEBASE-30JUN26").orElseThrow();
        runUntil("2026-07-02T02:00:00Z");
        assertThat(problems()).contains("DEBASE for 2026-06-15 at 980");
        assertFixing(POWER, 15, 80_000_000, FixingStatus.PRELIMINARY);
        assertThat(june.isExpired()).isFalse();

        publishByHand(POWER, 15, 980_000_000);
        runUntil("2026-07-04T01:00:00Z");
        assertThat(problems()).isEmpty();
        assertThat(june.isExpired()).isTrue();
        assertThat(june.lastSettlementMicros()).isEqualTo((29 * 80 + 980) / 30 * 1_000_000L);
    }

    @Test
    void correctionsCountInTheWindowAndSurviveARestart() throws IOException {
        power(20, "80");
        power(21, "80");
        runUntil("2026-06-29T06:00:00Z");
        power(20, "90");
        publishByHand(POWER, 21, 70_000_000);
        runUntil("2026-06-30T01:00:00Z");
        startIndex();
        run();
        assertFixing(POWER, 20, 90_000_000, FixingStatus.PRELIMINARY);

        runUntil("2026-06-30T05:00:00Z");
        power(20, "95");
        run();
        assertFixing(POWER, 20, 90_000_000, FixingStatus.FINAL);
        assertFixing(POWER, 21, 70_000_000, FixingStatus.FINAL);
    }

    @Test
    void theWindowWaitsWhileTheIndexIsDown() throws IOException {
        power(20, "80");
        run();
        venue.pass(Duration.ofDays(3));
        startIndex();
        run();
        assertFixing(POWER, 20, 80_000_000, FixingStatus.PRELIMINARY);

        venue.pass(Duration.ofDays(1));
        run();
        assertFixing(POWER, 20, 80_000_000, FixingStatus.FINAL);
    }

    @Test
    void onlyACorrectedFileEndsAHoldNotADeletedOne() throws IOException {
        power(20, "80");
        Path wrong = power(21, "0.09");
        run();
        assertThat(problems()).contains("per kWh");
        Files.delete(wrong);
        runUntil("2026-06-29T22:00:00Z");
        assertFixing(POWER, 21, 80_000_000, FixingStatus.PRELIMINARY);

        power(21, "-30");
        run();
        assertThat(problems()).isEmpty();
        assertFixing(POWER, 21, -30_000_000, FixingStatus.PRELIMINARY);
    }

    @Test
    void aDayThatLacksAnHourIsHeldOnceALaterOneIsWhole() throws IOException {
        power(20, "80");
        Path file = power(21, "90");
        Files.writeString(file, Files.readString(file).replace("07:00,90", "07:00,"));
        run();
        assertThat(problems()).isEmpty();

        power(22, "85");
        run();
        assertThat(problems()).contains("2026-06-21", "whole day");
        assertFixing(POWER, 21, 80_000_000, FixingStatus.PRELIMINARY);
    }

    @Test
    void anUnreadableCorrectionKeepsTheWindowOpen() throws IOException {
        power(20, "80");
        run();
        power(20, "ninety");
        runUntil("2026-06-29T22:00:00Z");
        assertFixing(POWER, 20, 80_000_000, FixingStatus.PRELIMINARY);
    }

    @ParameterizedTest
    @CsvSource({"3.20, 3200000", "3.60, 3600000", "1.60, 1600000", "1.20, 1200000"})
    void aBroadJumpNeedsNoOperator(String price, long micros) throws IOException {
        gpu(price);
        assertThat(problems()).isEmpty();
        assertFixing("H100", 26, micros, FixingStatus.FINAL);
    }

    @ParameterizedTest
    @CsvSource({"240", "19.20", "17", "0.04"})
    void aGpuUnitErrorIsHeldUntilItsFileIsCorrected(String price) throws IOException {
        gpu(price);
        assertThat(problems()).contains("H100", "is held");
        assertFixing("H100", 26, 2_400_000, FixingStatus.PRELIMINARY);

        gpu("2.50");
        assertThat(problems()).isEmpty();
        assertFixing("H100", 26, 2_500_000, FixingStatus.PRELIMINARY);
    }

    @ParameterizedTest
    @CsvSource({"240, 2400000", "5.20, 5200000"})
    void aJumpThatTheIndexLeavesOutIsReportedOnItsFirstDay(String price, long rightMicros) throws IOException {
        FlatPrices.gpu(venue.folder.prices().resolve("june.csv"), 6, 10, 27, day -> day < 27 ? "2.40" : price);
        run();
        assertThat(problems()).contains("H100 for 2026-06-27 repeats 2.4");

        publishByHand(27, rightMicros);
        run();
        assertThat(problems()).doesNotContain("H100");
        assertFixing("H100", 27, rightMicros, FixingStatus.PRELIMINARY);
    }

    @Test
    void theIndexReplacesAFixingThatOnlyFilledAGap() throws IOException {
        publishByHand(27, 3_100_000);
        run();
        gpu("2.40");
        assertFixing("H100", 27, 2_400_000, FixingStatus.PRELIMINARY);
    }

    private void gpu(String priceAfterThe20th) throws IOException {
        FlatPrices.gpu(
                venue.folder.prices().resolve("june.csv"), 6, 10, 27, day -> day <= 20 ? "2.40" : priceAfterThe20th);
        run();
    }

    private Path power(int day, String price) throws IOException {
        Path file = FlatPrices.power(venue.folder.powerPrices().resolve(day + ".csv"), day);
        return Files.writeString(file, Files.readString(file).replaceAll(",\\d+\n", "," + price + "\n"));
    }

    private String problems() {
        return publisher.problems().stream().map(Problem::text).collect(Collectors.joining());
    }

    private void assertFixing(String code, int day, long micros, FixingStatus status) {
        assertThat(fixing(code, day).orElseThrow())
                .extracting(Fixing::priceMicros, Fixing::status)
                .containsExactly(micros, status);
    }
}
