package org.calx.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command that reads prices over time takes days, hours and series alike. */
class PriceSeriesTest {
    private static final String CHAIN = "as_of,asset,security_type,maturity,strike,option_type,bid,ask,inverse\n";

    @TempDir
    private Path folder;

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("prices.csv"), text).toString();
    }

    /** Forty working days over the change to summer time, with a random walk of prices. */
    private String history(String header, BiFunction<ZonedDateTime, Double, String> row) throws IOException {
        Random random = new Random(1);
        List<String> lines = new ArrayList<>(List.of(header));
        double price = 100;
        for (LocalDate day = LocalDate.of(2024, 3, 4); lines.size() <= 40; day = day.plusDays(1)) {
            if (day.getDayOfWeek().getValue() <= 5) {
                price += random.nextInt(-8, 9) / 4.0;
                lines.add(row.apply(day.atStartOfDay(ZoneId.of("Europe/Berlin")), price));
            }
        }
        return file(String.join("\n", lines));
    }

    private static Command forecast(String file, String... more) {
        return Command.run(Stream.concat(Stream.of("forecast", "--horizon", "1", "--input", file), Stream.of(more))
                .toArray(String[]::new));
    }

    private static Command scanRange(String file) {
        return Command.run("scan-range", "--history", file);
    }

    private Command surface(String text, String... more) throws IOException {
        String out = folder.resolve("surface.json").toString();
        return Command.run(Stream.concat(
                        Stream.of("surface", "fit", "--model", "ssvi", "--out", out, "--chain", file(text)),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"uuuu-MM-dd HH:mm:ssxxx", "uuuu-MM-dd'T00:00+09:00'", "UTC"})
    void daysAtLocalMidnightAreTheirDates(String pattern) throws IOException {
        String plain = history("Date,Close", (day, price) -> day.toLocalDate() + "," + price);
        String forecasts = forecast(plain).out().split("suddenChanges")[0];
        Command range = scanRange(plain);
        String stamped = history(
                "Date,Close",
                (day, price) ->
                        ("UTC".equals(pattern) ? day.toInstant() : day.format(DateTimeFormatter.ofPattern(pattern)))
                                + "," + price);
        assertThat(forecasts).contains("\"values\" : 40", "\"time\" : \"2024-04-29\"");
        assertThat(forecast(stamped).out()).startsWith(forecasts);
        assertThat(scanRange(stamped)).isEqualTo(range);
    }

    @Test
    void hoursFromOneTo24AreTheHoursBefore() throws IOException {
        StringBuilder numbered = new StringBuilder("Date,Hour,Spot\n");
        StringBuilder stamped = new StringBuilder("Date,Spot\n");
        for (int hour = 0; hour < 48; hour++) {
            int price = 50 + hour * 7 % 11;
            numbered.append("2025-01-%d,%d,%d\n".formatted(15 + hour / 24, hour % 24 + 1, price));
            stamped.append("2025-01-%d %02d:00,%d\n".formatted(15 + hour / 24, hour % 24, price));
        }
        Command range = scanRange(file(stamped.toString()));
        assertThat(range.code()).isZero();
        assertThat(scanRange(file(numbered.toString()))).isEqualTo(range);
        assertThat(forecast(file(numbered.toString()), "--season", "1").out())
                .contains("\"values\" : 48", "\"time\" : \"2025-01-17T00:00\"");
    }

    @Test
    void aColumnThatTellsSeriesApartMakesSeriesOrIsNamed() throws IOException {
        BiFunction<ZonedDateTime, Double, String> two =
                (day, price) -> day.toLocalDate() + ",A," + price + "\n" + day.toLocalDate() + ",B," + 2 * price;
        assertThat(forecast(history("date,ticker,price", two)).out()).contains("\"name\" : \"A\"", "\"name\" : \"B\"");
        String file = history("date,desk,price", two);
        for (Command rejected : List.of(forecast(file), scanRange(file))) {
            assertThat(rejected.code()).isEqualTo(2);
            assertThat(rejected.error()).contains("differ in column desk ('A', 'B')");
        }
        assertThat(forecast(file, "--series-column", "desk").out()).contains("\"name\" : \"B\"");
        assertThat(scanRange(history("time,country,price", (day, price) -> "%s 0%d:00,DE,%s\n%1$s 0%2$d:00,FR,9"
                                .formatted(day.toLocalDate(), day.getDayOfMonth() % 2, price)))
                        .error())
                .contains("column country ('DE', 'FR')");
    }

    @Test
    void filesOfFixedColumnsRejectAFurtherSeries() throws IOException {
        String futures =
                file("date,expiry,price,underlying\n2026-01-05,2026-03-20,60,CL\n2026-01-06,2026-03-27,3,NG\n");
        assertThat(Command.run(
                                "curve",
                                "fit",
                                "--input",
                                futures,
                                "--out",
                                folder.resolve("c").toString())
                        .error())
                .contains("column underlying holds 'CL' and 'NG'");
        String quote = "2026-07-14,future,H100,2026-08-01,2026-08-31,2.5,USD,broker,";
        String quotes =
                file("date,kind,model,first,last,price,currency,source,region\n" + quote + "US\n" + quote + "EU\n");
        assertThat(Command.run("index", "curve", "--quotes", quotes, "--out", folder.toString())
                        .error())
                .contains("column region holds 'US' and 'EU'");
    }

    @Test
    void theLastColumnIsTheDefaultAndIsNamed() throws IOException {
        String alone = scanRange(history("date,B200", (day, price) -> day.toLocalDate() + "," + price))
                .out();
        String file = history("date,H100,B200", (day, price) -> day.toLocalDate() + ",2.5," + price);
        assertThat(scanRange(file).out()).isEqualTo(alone);
        for (Command run : List.of(
                scanRange(file),
                forecast(file),
                Command.run("volatility", "fit", "--model", "garch", "--prices", "--input", file))) {
            assertThat(run.error()).contains("the last, B200, is used");
        }
        assertThat(forecast(file).code()).isZero();
    }

    /** A flat smile of 20% for a year on a forward of 100, in money. */
    private static String chain(String asset, String inverse) {
        String start = "2026-01-01T00:00:00Z," + asset + ",%s,2027-01-01T00:00:00Z,%s," + inverse + "\n";
        return start.formatted("forward", ",,100,100")
                + Stream.of(
                                "80,put,1.13,1.23",
                                "90,put,3.54,3.64",
                                "100,call,7.92,8.02",
                                "110,call,4.24,4.34",
                                "120,call,2.10,2.20")
                        .map(quote -> start.formatted("option", quote))
                        .reduce("", String::concat);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "N", "FALSE", "否"})
    void premiumsInMoneyAreSaidInAnySpelling(String no) throws IOException {
        Command run = surface(CHAIN + chain("btc", no));
        assertThat(run.out()).contains("\"insideSpread\":1.0000");
        assertThat(run.error()).isEmpty();
    }

    @Test
    void anUnknownSpellingIsRejected() throws IOException {
        assertThat(surface(CHAIN + chain("btc", "maybe")).error()).contains("inverse 'maybe' is neither yes nor no");
    }

    @Test
    void aSurfaceIsOfOneUnderlyingAndOneSnapshot() throws IOException {
        String both = CHAIN + chain("btc", "no") + chain("eth", "no").replace("7.92", "7.5");
        assertThat(surface(both).error()).contains("column asset has the underlyings btc, eth");
        assertThat(surface(both, "--underlying", "BTC").out()).contains("\"quotes\":5,");
        String later = chain("btc", "no").replace("2026-01-01", "2026-01-02").replace("7.92", "7.5");
        assertThat(surface(CHAIN + chain("btc", "no") + later).error()).contains("differ in column as_of");
        assertThat(surface("""
                        instrument_name,timestamp,bid_price,ask_price,underlying_price
                        BTC-31DEC26-100000-C,1767225600000,0.1,0.11,90000
                        ETH-31DEC26-4000-C,1767225600000,0.1,0.11,3000
                        """).error()).contains("column instrument_name has the underlyings BTC, ETH");
    }

    @Test
    void aSurfaceThatFitsNoQuoteWarns() throws IOException {
        String jagged = chain("btc", "no")
                .replace("1.13,1.23", "0.10,0.11")
                .replace("3.54,3.64", "9.00,9.01")
                .replace("7.92,8.02", "1.00,1.01")
                .replace("4.24,4.34", "12.0,12.01")
                .replace("2.10,2.20", "0.30,0.31");
        Command run = surface(CHAIN + jagged);
        assertThat(run.code()).isZero();
        assertThat(run.error()).contains("warning: the fit failed");
    }
}
