package org.calx.app.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.calx.index.PriceTableReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Every file of the collection beside the checkout gives what its table says; {@code -Dcalx.inputs} names another folder. Where it is
 * absent the tests skip.
 */
class SavedFilesTest {
    private static final Path FOLDER = Path.of(System.getProperty("calx.inputs", "../../shared/inputs"));
    private static final double CALL = 0.20150019064067456;

    @TempDir
    private Path out;

    private static String file(String name) {
        Path file = FOLDER.resolve(name);
        assumeTrue(Files.isRegularFile(file), "needs the collection's " + file);
        return file.toString();
    }

    private static JsonNode json(Command run) {
        assertThat(run.code()).as(run.error()).isZero();
        return JsonMapper.shared().readTree(run.out());
    }

    private static void assertRefused(Command run, String... words) {
        assertThat(run.code()).as(run.out() + run.error()).isEqualTo(2);
        assertThat(run.error().lines().toList().getLast()).contains(words).doesNotContain("xception");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "08-options-excel-utf8.csv",
                "09-options-german-excel.csv",
                "10-options-quoted.csv",
                "15-Preise für Juli.csv"
            })
    void optionsHaveTheSamePrices(String name) {
        Command run = Command.run("price", "--model", "black76", "--input", file(name));
        List<String> lines = run.out().lines().toList();
        assertThat(lines).as(run.error()).hasSize(5);
        assertThat(lines.get(1)).startsWith("2.50,2.75,0.25,0.60,0.04,call," + CALL + ",");
        assertThat(lines.get(4)).startsWith("1250.5,1300,0.75,0.35,0.035,put,174.963504668405,");
    }

    @Test
    void pricesWithAMarkAreTaken() {
        assertThat(PriceTableReader.read(Path.of(file("08c-prices-bom.csv"))).offers())
                .hasSize(27);
    }

    @Test
    void positionsMayBeginWithAHash() {
        JsonNode var = json(Command.run(
                "var",
                "--positions",
                file("05-positions-hash-name.csv"),
                "--history",
                file("with/var_history.csv"),
                "--method",
                "historical"));
        assertThat(var.path("components").size()).isEqualTo(4);
        assertThat(var.path("valueAtRisk").doubleValue()).isCloseTo(70702.11, within(0.005));
    }

    @Test
    void anAverageIsNoDay() {
        assertRefused(
                Command.run(
                        "var",
                        "--positions",
                        file("with/var_positions.csv"),
                        "--history",
                        file("03c-var-history-average-row.csv"),
                        "--method",
                        "historical"),
                "line 42",
                "Average");
    }

    @Test
    void generatedObservationsAreKnownByAnyYes() throws IOException {
        String input = file("04-observations-generated-TRUE.csv");
        Command run = Command.run("index", "compute", "--input", input, "--methodology", "calx-1", "--out", out + "");
        assertThat(run.code()).as(run.error()).isZero();
        assertThat(Files.readAllLines(out.resolve("fixings.csv")))
                .anyMatch(line -> line.startsWith("2026-07-14,H100,") && line.endsWith(",executable-generated"));
    }

    @Test
    void volumeIsNeverTakenForThePrice() {
        String input = file("02-forecast-yahoo.csv");
        assertThat(json(Command.run("scan-range", "--history", input))
                        .path("scanRangeShare")
                        .doubleValue())
                .isCloseTo(0.136, within(0.0005));
        Command forecast = Command.run("forecast", "--input", input, "--horizon", "1");
        if (forecast.code() != 0) {
            assertRefused(forecast, "--column");
            return;
        }
        assertThat(step(json(forecast).at("/series/0"), 1, "naive")).isEqualTo(87.400002);
    }

    private static double step(JsonNode series, int step, String model) {
        return series.path("forecasts").path(step - 1).path(model).doubleValue();
    }

    @Test
    void bothMarketsAreForecastBehindAMark() {
        JsonNode series = json(Command.run(
                        "forecast", "--input", file("01-forecast-bom-two-markets.csv"), "--horizon", "1"))
                .path("series");
        assertThat(series.size()).isEqualTo(2);
        assertThat(series.path(0).path("name").stringValue()).isEqualTo("BE");
        assertThat(series.path(1).path("name").stringValue()).isEqualTo("DE");
        assertThat(series.path(0).path("values").intValue()).isEqualTo(32);
        assertThat(series.path(1).path("values").intValue()).isEqualTo(32);
    }

    @Test
    void newestFirstIsSorted() {
        String[] forecast = {
            "forecast", "--input", file("03-forecast-newest-first.csv"), "--column", "Price", "--horizon", "3"
        };
        JsonNode series = json(Command.run(forecast)).at("/series/0");
        assertThat(step(series, 3, "value")).isCloseTo(147.508, within(0.0005));
        assertThat(step(series, 3, "naive")).isEqualTo(143.8);
    }

    @Test
    void monthsWrittenAsDatesHaveASeasonOfTwelve() {
        JsonNode series = json(Command.run(
                        "forecast", "--input", file("14-forecast-months-as-dates.csv"), "--horizon", "12"))
                .at("/series/0");
        assertThat(series.path("season").intValue()).isEqualTo(12);
        assertThat(step(series, 12, "value")).isCloseTo(449.916, within(0.0005));
    }

    /** Value and minutes of the day's base in each file. */
    @ParameterizedTest
    @CsvSource({
        "06-power-bom-crash.csv, , 'AT,BASE,2023-01-30,140.743750,480,'",
        "12-power-excel-times.csv, , ',BASE,2015-01-05,38.548750,1440,'",
        "12c-power-quarter-hours.csv, , 'DE,BASE,2026-01-05,61.875000,1440,0,'",
        "13-power-entsoe.csv, FI, 'FI,BASE,2020-01-01,27.736667,1440,'",
        "13b-power-smard.csv, , ',BASE,2024-07-08,88.423333,'",
        "13b-power-smard.csv, , ',BASE,2024-07-09,77.692500,'"
    })
    void powerIsAveragedAsItsSourceWritesIt(String name, String zone, String line) throws IOException {
        String[] command = {"index", "power", "--input", file(name), "--out", out + ""};
        String[] more = zone == null ? new String[0] : new String[] {"--zone", zone};
        String[] all = Arrays.copyOf(command, command.length + more.length);
        System.arraycopy(more, 0, all, command.length, more.length);
        Command run = Command.run(all);
        assertThat(run.code()).as(run.error()).isZero();
        assertThat(Files.readString(out.resolve("power.csv"))).contains(line);
    }

    @Test
    void aTotalIsNoHour() {
        assertRefused(
                Command.run("index", "power", "--input", file("06c-power-total-row-crash.csv"), "--out", out + ""),
                "9");
    }

    @ParameterizedTest
    @CsvSource({"07-chain-market-closed-crash.csv, no option has a bid and an ask", "16b-chain-cboe.csv, as_of"})
    void chainsThatCannotBeFittedSayWhy(String name, String reason) {
        String surface = out.resolve("s.json").toString();
        assertRefused(Command.run("surface", "fit", "--chain", file(name), "--out", surface), reason);
    }
}
