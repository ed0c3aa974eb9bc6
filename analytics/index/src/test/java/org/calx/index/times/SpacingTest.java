package org.calx.index.times;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpacingTest {
    private static long seconds(LocalDateTime time) {
        return time.toEpochSecond(ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource({
        "PT15M, 96, 15 minutes",
        "PT30M, 48, 30 minutes",
        "PT1H, 24, 1 hour",
        "P1D, 7, 1 day",
        "P7D, 52, 7 days",
        "P1M, 12, 1 month",
        "P3M, 4, 3 months",
        "P1Y, 1, 12 months"
    })
    void knowsTheSeason(String step, int season, String words) {
        java.time.temporal.TemporalAmount amount =
                step.contains("T") ? java.time.Duration.parse(step) : java.time.Period.parse(step);
        long[] times = new long[40];
        LocalDateTime time = LocalDateTime.parse("2024-01-01T00:00");
        for (int at = 0; at < times.length; at++) {
            times[at] = seconds(time);
            time = time.plus(amount);
        }
        Spacing spacing = Spacing.of(times);

        assertThat(spacing.season()).isEqualTo(season);
        assertThat(spacing).hasToString(words);
        assertThat(spacing.after(times[0], 39)).isEqualTo(times[39]);
        assertThat(spacing.steps(times[0], times[39])).isEqualTo(39);
    }

    @Test
    void lastDaysOfMonthsAreAMonthApart() {
        long[] times = IntStream.rangeClosed(1, 12)
                .mapToLong(month -> seconds(
                        LocalDate.of(2023, month, 1).plusMonths(1).minusDays(1).atStartOfDay()))
                .toArray();

        assertThat(Spacing.of(times).months()).isEqualTo(1);
        assertThat(Spacing.of(times).after(times[0], 1)).isEqualTo(times[1]);
    }

    @Test
    void tellsTheOrderOfRows() {
        assertThat(RowOrder.of(new long[] {1, 2, 2, 5}, _ -> false)).isEqualTo(RowOrder.OLDEST_FIRST);
        assertThat(RowOrder.of(new long[] {5, 2, 1}, _ -> false)).isEqualTo(RowOrder.NEWEST_FIRST);
        assertThat(RowOrder.of(new long[] {5, 2, 9}, _ -> false)).isEqualTo(RowOrder.MIXED);
        assertThat(RowOrder.MIXED.oldestFirst(new long[] {5, 2, 9, 2})).containsExactly(1, 3, 0, 2);
        // 02:00, 02:30 and again 02:00 on the day when the clock goes back.
        assertThat(RowOrder.of(new long[] {1, 4, 6, 4, 6, 8}, time -> time == 4 || time == 6))
                .isEqualTo(RowOrder.OLDEST_FIRST);
    }
}
