package org.calx.venue.internal.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schedule, the alert and the archive. The answers are invented. */
class CollectorTest extends CollectorCase {
    private static final String DAILY =
            "source = csv, licence = invented, fields { date = day, provider = who, model = gpu, price = usd }\n";

    private Collector collector;

    private void start(String keys) throws IOException {
        start(keys, ZoneOffset.UTC);
    }

    private void start(String keys, ZoneId printZone) throws IOException {
        collector = new Collector(
                settings(keys),
                printZone,
                temp.resolve("prices"),
                temp.resolve("archive"),
                day -> day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0,
                _ -> {});
    }

    private void at(String dayAndTime) {
        Instant now = Instant.parse("2026-08-" + dayAndTime + ":00Z");
        if (collector.isDue(now)) {
            try (LiveFetcher fetcher = new LiveFetcher(collector.settings(), Duration.ZERO)) {
                collector.collect(fetcher, now);
            }
        }
    }

    private void serve(String path, String... rows) {
        server.serve(path, "day,who,gpu,usd\n2026-08-" + String.join("\n2026-08-", rows) + "\n");
    }

    private List<String> stored(String folder) throws IOException {
        return Files.readAllLines(temp.resolve(folder).resolve("collected-test-2026-08.csv")).stream()
                .skip(1)
                .map(line -> line.split(","))
                .map(cells -> cells[0].substring(8) + " " + cells[2] + " " + plain(cells[10]))
                .toList();
    }

    @Test
    void aStaleSourceIsReportedFourHoursBeforeThePrintAndNotAtAWeekend() throws IOException {
        start(DAILY + "url = \"@/latest\"");
        serve("/latest", "07,one,H100,2");
        at("07T07:00");
        at("07T11:59");
        assertThat(server.requests).as("every six hours").hasSize(1);

        at("09T17:00");
        at("10T15:59");
        assertThat(collector.silence()).isEmpty();
        at("10T16:00");
        assertThat(collector.silence())
                .contains("collector test has no prices of 2026-08-10: its newest are of 2026-08-07");

        serve("/latest", "10,one,H100,2");
        at("10T17:00");
        assertThat(collector.silence()).isEmpty();
    }

    /** Shanghai prints at 12:00 UTC. */
    @Test
    void theAlertAndTheEndOfCorrectionsFollowTheClockOfThePrint() throws IOException {
        start(DAILY + "url = \"@/latest\"", ZoneId.of("Asia/Shanghai"));
        serve("/latest", "10,one,H100,2");
        at("11T07:59");
        assertThat(collector.silence()).isEmpty();
        at("11T08:00");
        assertThat(collector.silence()).isPresent();

        serve("/latest", "10,one,H100,7");
        at("11T12:00");
        assertThat(stored("prices")).containsExactly("10 one 2");
        AnswerArchive.rebuild(temp.resolve("archive"), temp.resolve("again"), _ -> {});
        assertThat(stored("again")).containsExactly("10 one 2");
    }

    @Test
    void missedDaysAreFetchedWhenTheSourceReturns() throws IOException {
        start(DAILY + "url = \"@/{date}\"");
        serve("/2026-08-10", "10,one,H100,2");
        at("10T07:00");
        at("11T16:00");
        assertThat(collector.silence().orElseThrow()).contains("HTTP 404");

        serve("/2026-08-11", "11,one,H100,2.1");
        serve("/2026-08-12", "12,one,H100,2.2");
        at("12T07:00");

        assertThat(stored("prices")).containsExactly("10 one 2", "11 one 2.1", "12 one 2.2");
    }

    @Test
    void aSourceCorrectsOnlyOpenDaysAndTheArchiveGivesTheSameFiles() throws IOException {
        Files.writeString(temp.resolve("token"), "invented-token");
        start(DAILY + "url = \"@/all?key={token}\", token-file = token");
        serve("/all", "10,one,H100,2", "10,two,H100,3", "11,one,H100,9");
        at("10T07:00");
        serve("/all", "10,one,H100,2.5");
        at("10T13:00");
        server.serve("/all", "day,who,gpu,usd\n2026-08-10,one");
        at("10T19:00");
        serve("/all", "10,one,H100,7", "11,one,H100,2.6");
        at("11T20:00");
        assertThat(stored("prices")).containsExactly("10 one 2.5", "10 two 3", "11 one 2.6");

        AnswerArchive.rebuild(temp.resolve("archive"), temp.resolve("again"), _ -> {});
        assertThat(temp.resolve("again/collected-test-2026-08.csv"))
                .hasSameBinaryContentAs(temp.resolve("prices/collected-test-2026-08.csv"));
        assertThat(temp.resolve("archive/test/receipts.jsonl")).content().doesNotContain("invented-token");

        List<Path> answers;
        try (Stream<Path> files = Files.list(temp.resolve("archive/test/answers"))) {
            answers = files.toList();
        }
        assertThat(answers).as("the cut one too").hasSize(4);
        for (Path answer : answers.subList(1, answers.size())) {
            Files.copy(answers.getFirst(), answer, StandardCopyOption.REPLACE_EXISTING);
        }
        assertThatThrownBy(() -> AnswerArchive.rebuild(temp.resolve("archive"), temp.resolve("third"), _ -> {}))
                .hasMessageContaining("does not have its hash");
    }

    @Test
    void aLongOutageIsFilledFromTheLastStoredDay() throws IOException {
        start(DAILY + "url = \"@/{date}\"");
        serve("/2026-08-10", "10,one,H100,2");
        at("10T07:00");
        for (int day = 11; day <= 28; day++) {
            serve("/2026-08-" + day, day + ",one,H100,2");
        }
        at("28T07:00");

        assertThat(stored("prices")).hasSize(19);
        AnswerArchive.rebuild(temp.resolve("archive"), temp.resolve("again"), _ -> {});
        assertThat(stored("again")).isEqualTo(stored("prices"));
    }

    /** German days begin at 22:00 UTC in summer. The source never has the days between 10 and 29 August. */
    @Test
    void aGapInPowerIsAskedForInWindowsAtEachCollection() throws IOException {
        Files.writeString(temp.resolve("token"), "invented-token");
        start("source = entsoe, url = \"@/api\", token-file = token");
        String day = """
                <TimeSeries><currency_Unit.name>EUR</currency_Unit.name><price_Measure_Unit.name>MWH</price_Measure_Unit.name>
                <curveType>A03</curveType><Period><start>2026-08-%sT22:00Z</start><end>2026-08-%sT22:00Z</end>
                <resolution>PT60M</resolution><Point><position>1</position><price.amount>40</price.amount></Point>
                </Period></TimeSeries>""";
        server.serve("/api", day.formatted("09", "10"));
        at("09T13:00");
        server.serve("/api", day.formatted("28", "29"));

        for (String time : List.of("28T13:00", "28T19:00")) {
            server.requests.clear();
            at(time);
            assertThat(server.requests)
                    .map(url -> url.replaceFirst(".*periodStart=202608(..).*periodEnd=202608(..).*", "$1-$2"))
                    .containsExactly("20-29", "10-19", "18-27");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"eur_per_hour", "priceEur", "Price (€)"})
    void aFieldInEurosIsNotReadAsDollars(String field) throws IOException {
        server.serve("/all", "day,who,gpu," + field + "\n2026-08-10,one,H100,2\n");
        String keys = "url = \"@/all\", fields.price = \"" + field + "\"";
        String benchmark = "source = csv, licence = invented, prices = benchmark, fields.date = day, " + keys;

        assertThatThrownBy(() -> collect(DAILY + keys)).hasMessageContaining("in EUR and not in USD");
        assertThatThrownBy(() -> collect(benchmark + ", benchmark = H100"))
                .hasMessageContaining("in EUR and not in USD");
        assertThat(collect(DAILY + keys + ", values.currency = EUR").lines()).hasSize(1);
        assertThat(collect(benchmark + ", benchmark = H100.EUR").lines()).hasSize(1);
    }
}
