package org.calx.index.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.index.input.InputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesFileTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @TempDir
    private Path folder;

    private SeriesFile.Series read(String text, int horizon) throws IOException {
        Path file = Files.writeString(folder.resolve("series.csv"), text);
        return SeriesFile.read(file, null, List.of(), BERLIN, horizon, _ -> {})
                .values()
                .iterator()
                .next();
    }

    @Test
    void newestFirstIsSortedAndADoubledRowCountsOnce() throws IOException {
        SeriesFile.Series series =
                read("date,price\n2026-01-04,4\n2026-01-03,3\n2026-01-03,3\n2026-01-02,2\n2026-01-01,1\n", 1);

        assertThat(series.values()).containsExactly(1, 2, 3, 4);
        assertThat(series.notes()).hasSize(2).anyMatch(note -> note.contains("newest"));
    }

    /** 3 January is missing: half-way between 2 and 8. */
    @Test
    void aGapIsBridged() throws IOException {
        SeriesFile.Series series =
                read("date,price\n2026-01-01,1\n2026-01-02,2\n2026-01-04,8\n2026-01-05,9\n2026-01-06,9\n", 1);

        assertThat(series.values()).containsExactly(1, 2, 5, 8, 9, 9);
        assertThat(series.notes()).singleElement().asString().contains("missing in 1 place before 2026-01-04");
    }

    /** Days that are only numbered, and a number that could be a thousand times as much. */
    @Test
    void whatIsNotUnderstoodIsTold() throws IOException {
        List<String> notices = new ArrayList<>();
        Path counted = Files.writeString(folder.resolve("counted.csv"), "date,price\n83,1\n84,2\n85,4\n");
        SeriesFile.read(counted, null, List.of(), BERLIN, 1, notices::add);
        assertThat(notices).singleElement().asString().contains("its dates are none such as 2026-07-14");
        assertThatThrownBy(() -> read("date;price\n2026-01-01;2.540\n", 1))
                .hasMessageContaining("row 1 (line 2): can be 2.540 or 2540; write one number");
    }

    @Test
    void aRowWithoutAValueIsBridgedToo() throws IOException {
        assertThat(read("date,price\n2026-01-01,1\n2026-01-02,2\n2026-01-03,n/e\n2026-01-04,8\n2026-01-05,9\n", 1)
                        .values())
                .containsExactly(1, 2, 5, 8, 9);
    }

    @Test
    void daysWithoutWeekendsHaveNoGaps() throws IOException {
        SeriesFile.Series series =
                read("date,price\n2026-01-08,1\n2026-01-09,2\n2026-01-12,3\n2026-01-13,4\n2026-01-14,5\n", 1);

        assertThat(series.values()).containsExactly(1, 2, 3, 4, 5);
        assertThat(series.notes()).isEmpty();
        // Wednesday the 14th; three steps on is Monday.
        assertThat(series.steps().time(3)).isEqualTo("2026-01-19");
    }

    @Test
    void aTotalIsNoTimeAndVolumeIsNotGuessed() {
        assertThatThrownBy(() -> read("date,price\n2026-01-01,1\n2026-01-02,2\nAverage,1.5\n", 1))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("row 3")
                .hasMessageContaining("Average");
        assertThatThrownBy(() -> read("date,last,volume\n2026-01-01,1,2\n2026-01-02,2,3\n", 1))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("--column");
    }

    /** Each value is its local hour, so the forecast of a season ago must be the local hour too, on both sides of the change. */
    @ParameterizedTest
    @CsvSource({
        "2026-03-29T00:00, true", "2026-03-29T00:00, false", "2026-10-25T00:00, true", "2026-10-25T00:00, false",
        "2026-10-27T00:00, true", "2026-10-27T00:00, false", "2026-03-31T00:00, false", "2026-03-31T00:00, true",
        "2026-07-01T00:00, true"
    })
    void aHorizonFollowsTheLocalClock(String end, boolean isUniversal) throws IOException {
        ZonedDateTime first = LocalDateTime.parse(end).atZone(BERLIN);
        List<String> rows = new ArrayList<>();
        for (int hour = 1; hour <= 20 * 24; hour++) {
            ZonedDateTime time = first.minusHours(hour);
            String written = isUniversal
                    ? time.toInstant().toString()
                    : time.format(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm"));
            rows.add(written + "," + time.getHour());
        }
        Collections.reverse(rows);
        SeriesFile.Series series = read("time,price\n" + String.join("\n", rows) + "\n", 48);
        double[] ahead =
                new SeasonalNaive(24).forecast(series.values(), series.steps().place(48));

        assertThat(series.notes()).isEmpty();
        assertThat(series.steps().spacing().season()).isEqualTo(24);
        for (int step = 1; step <= 48; step++) {
            int hour = first.plusHours(step - 1).getHour();
            assertThat(ahead[series.steps().place(step) - 1]).as("step " + step).isEqualTo(hour, within(1e-9));
        }
    }

    /** ENTSO-E marks only the times around the change. */
    @Test
    void eachRepeatedHalfHourGetsTheMeanOfItsTwoPrices() throws IOException {
        String text = Stream.of(
                        "01:00,1",
                        "01:30,2",
                        "02:00 (CEST),10",
                        "02:30 (CEST),20",
                        "02:00 (CET),30",
                        "02:30 (CET),60",
                        "03:00,3")
                .collect(Collectors.joining("\n26.10.2025 ", "MTU (CET/CEST),Price\n26.10.2025 ", "\n"));

        assertThat(read(text, 1).values()).containsExactly(1, 2, 20, 40, 3);
    }

    /** A day of quarter-hours: the season is found without being asked for. */
    @Test
    void quarterHoursHaveASeasonOf96() throws IOException {
        StringBuilder text = new StringBuilder("timestamp,price\n");
        LocalDateTime time = LocalDateTime.parse("2026-01-05T00:00");
        for (int quarter = 0; quarter < 3 * 96; quarter++) {
            text.append(time.plusMinutes(15L * quarter))
                    .append(',')
                    .append(quarter % 96)
                    .append('\n');
        }

        assertThat(read(text.toString(), 1).steps().spacing().season()).isEqualTo(96);
    }

    /** Over forty seasons the conditional likelihood forgets that it began with zeros. */
    @Test
    void longSeasonsAreFittedAsTheExactFilterWould() {
        java.util.Random random = new java.util.Random(20260722);
        double[] values = new double[40 * 12];
        for (int at = 0; at < values.length; at++) {
            values[at] = (at > 0 ? 0.6 * values[at - 1] : 0) + random.nextGaussian();
        }
        double[] phi = {0.6};
        double[] theta = new double[12];
        theta[11] = -0.4;

        double[] exact = new ArmaFilter(phi, theta).observe(values).forecast(12);
        double[] conditional = new ConditionalArma(phi, theta).observe(values).forecast(12);
        for (int step = 0; step < 12; step++) {
            assertThat(conditional[step]).isEqualTo(exact[step], within(1e-6));
        }
    }

    /** A spreadsheet's day 45658 is 1 January 2025. */
    @Test
    void dateSerialsKeepTheirTimes() throws IOException {
        assertThat(read("date,price\n45658,1\n45659,2\n45660,4\n45661,8\n", 1)
                        .steps()
                        .time(1))
                .isEqualTo("2025-01-05");
        assertThat(read("timestamp,gpus\n45658,1\n45658.04167,2\n45658.08333,4\n", 1)
                        .steps()
                        .time(1))
                .isEqualTo("2025-01-01T03:00");
    }
}
