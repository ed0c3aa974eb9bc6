package org.calx.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.index.PriceTableReader;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of market data in three more forms than the collection has: what is computed of it stays the same. */
class FormsOfMarketDataTest {
    private static final Charset UTF_16 = Charset.forName("UTF-16LE");

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** With a mark, in UTF-16, tabs between the cells and decimal commas: a spreadsheet's "Unicode text" in half of Europe. */
    private Path unicodeText(String name, String table) throws IOException {
        String text = "\ufeff" + commas(table, '\t').replace("\n", "\r\n");
        return Files.write(folder.resolve(name), text.getBytes(UTF_16));
    }

    private static String commas(String table, char separator) {
        return table.replace(',', separator).replaceAll("(?<=[0-9])\\.(?=[0-9])", ",");
    }

    /** The rows below the header from the last to the first. */
    private static String newestFirst(String table) {
        List<String> lines = Arrays.asList(table.split("\n"));
        Collections.reverse(lines.subList(1, lines.size()));
        return String.join("\n", lines) + "\n";
    }

    private static String quoted(String table) {
        return table.lines()
                .map(line -> "\"" + line.replace(",", "\",\"") + "\"\r\n")
                .collect(Collectors.joining());
    }

    @Test
    void powerPrices() throws IOException {
        String hours = IntStream.range(0, 48)
                .mapToObj(hour -> "DE,2026-01-%02d %02d:00,%d.25\n".formatted(5 + hour / 24, hour % 24, 40 + hour % 7))
                .collect(Collectors.joining("", "market,timestamp_local,price_per_mwh\n", ""));
        String clean = power(file("power.csv", hours));
        assertThat(clean).contains("DE,BASE,2026-01-05,");
        assertThat(power(unicodeText("power.txt", hours))).isEqualTo(clean);
        assertThat(power(file("newest.csv", newestFirst(hours).replaceFirst("\nDE,", "\nde ,"))))
                .isEqualTo(clean.replace("DE,", "de,"));
        assertThat(power(file("dates.csv", quoted(hours).replaceAll("2026-01-0([0-9])", "$1-Jan-2026"))))
                .isEqualTo(clean);
    }

    private String power(Path input) throws IOException {
        return written("power.csv", "index", "power", "--input", input.toString());
    }

    private String written(String name, String... command) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        String[] all = Arrays.copyOf(command, command.length + 2);
        all[command.length] = "--out";
        all[command.length + 1] = out.toString();
        Command run = Command.run(all);
        assertThat(run.code()).as(run.error()).isZero();
        return Files.readString(out.resolve(name));
    }

    @Test
    void observations() throws IOException {
        String header = "date,kind,provider,group,region,model,gpu_count,term,currency,unit,price,gpu_hours,source,"
                + "generated\n";
        String rows = IntStream.range(0, 9)
                .mapToObj(
                        seller -> "2026-07-14,executable,cloud%d,,US,H100,8,on-demand,USD,gpu-hour,%d.50,,desk,false\n"
                                .formatted(seller, 2 + seller % 3))
                .collect(Collectors.joining());
        String clean = observed(file("rows.csv", header + rows));
        assertThat(clean).contains("2026-07-14,H100,");
        assertThat(observed(unicodeText("rows.txt", header + rows))).isEqualTo(clean);
        assertThat(observed(file("named.csv", quoted(header + rows.replace("2026-07-14", "14 July 2026")))))
                .isEqualTo(clean);
        assertThat(observed(file("no.csv", commas((header + rows).replace("false", "No"), ';'))))
                .isEqualTo(clean);
    }

    private String observed(Path input) throws IOException {
        return written("fixings.csv", "index", "compute", "--methodology", "calx-1", "--input", input.toString());
    }

    @Test
    void optionChains() throws IOException {
        String chain = chain();
        String clean = surface(chain.getBytes(StandardCharsets.UTF_8));
        String blanks = chain.replaceAll("([0-9])T([0-9:]+)Z", "$1 $2+0000");
        assertThat(surface(blanks.getBytes(StandardCharsets.UTF_8))).isEqualTo(clean);
        assertThat(surface(("\ufeff" + commas(chain, ';')).getBytes(UTF_16))).isEqualTo(clean);
        String title = "Chain of today\r\n\r\n" + quoted(chain).replace("security_type", "Security Type");
        assertThat(surface(title.getBytes(StandardCharsets.UTF_8))).isEqualTo(clean);
    }

    /** Quotes around the prices of one volatility, in units of the forward. */
    private static String chain() {
        StringBuilder chain =
                new StringBuilder("as_of,asset,security_type,maturity,strike,option_type,bid,ask,inverse\n");
        String times = "2026-05-22T08:00:00Z,h100,%s,2026-08-28T08:00:00Z,";
        chain.append(times.formatted("forward")).append(",,2.49,2.51,\n");
        for (int strike = 15; strike <= 35; strike += 2) {
            double value = Black76.value(OptionType.CALL, 2.5, strike / 10.0, 98 / 365.0, 0.6, 0)
                            .price()
                    / 2.5;
            chain.append(times.formatted("option"))
                    .append("%.1f,call,%.5f,%.5f,%n".formatted(strike / 10.0, value * 0.99, value * 1.01 + 1e-4));
        }
        return chain.toString();
    }

    private String surface(byte[] chain) throws IOException {
        Path input = Files.write(folder.resolve("chain.csv"), chain);
        Path out = folder.resolve("surface.json");
        Command run = Command.run("surface", "fit", "--chain", input.toString(), "--out", out.toString());
        assertThat(run.code()).as(run.error()).isZero();
        return Files.readString(out);
    }

    @Test
    void series() throws IOException {
        String months = IntStream.range(0, 120)
                .mapToObj(month -> LocalDate.of(2016, 1, 1).plusMonths(month) + ","
                        + (100 + month + 10 * Math.abs(month % 12 - 6)) + ".5\n")
                .collect(Collectors.joining("", "month,sales\n", ""));
        String clean = forecast(file("series.csv", months));
        assertThat(clean).contains("\"season\" : 12");
        for (UnaryOperator<String> form : List.<UnaryOperator<String>>of(
                FormsOfMarketDataTest::newestFirst,
                table -> commas(table.replace("-01,", ","), ';'),
                table -> quoted(table.replaceAll("([0-9]{4})-([0-9]{2})-01", "01.$2.$1")))) {
            assertThat(forecast(file("series.csv", form.apply(months)))).isEqualTo(clean);
        }
    }

    private static String forecast(Path input) {
        Command run = Command.run("forecast", "--horizon", "3", "--input", input.toString());
        assertThat(run.code()).as(run.error()).isZero();
        return run.out();
    }

    @Test
    void pricesOfTheDemo() throws IOException {
        String prices = "start,product,source,price,unit\n2026-07-14,H100,aws,12.25,USD/GPUh\n"
                + "2026-07-15,H100,azure,11.06,USD/GPUh\n";
        var clean = PriceTableReader.read(file("prices.csv", prices)).offers();
        assertThat(clean).hasSize(2);
        assertThat(PriceTableReader.read(unicodeText("prices.txt", prices)).offers())
                .isEqualTo(clean);
        assertThat(PriceTableReader.read(file("quoted.csv", "Prices of July\r\n" + quoted(prices)))
                        .offers())
                .isEqualTo(clean);
        String others =
                prices.replaceAll("(?m)$", ",x").replace("unit,x", "Unit,note").replaceAll("(?m)^,x$", "");
        assertThat(PriceTableReader.read(file("others.csv", others)).offers()).isEqualTo(clean);
    }
}
