package org.calx.index.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.index.input.InputException;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.internal.power.PowerSource;
import org.calx.index.power.PowerPriceReader;
import org.calx.index.power.PowerZone;
import org.calx.table.internal.PeakHours;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One simulated day in many layouts: 580 from 17:00 to 22:00 and 100 otherwise, so that base is 200 and any shift lowers the peak. */
class ZoneValuesTest {
    private static final LocalDate DAY = LocalDate.of(2025, 3, 3);
    private static final PowerZone ZONE = new PowerZone(
            "SD",
            List.of("SD"),
            "CNY",
            ZoneId.of("Asia/Shanghai"),
            PeakHours.of(List.of("17:00-22:00"), List.of()),
            Long.MIN_VALUE,
            Long.MAX_VALUE);

    @TempDir
    Path temp;

    private PowerSource source = PowerSource.DEFAULT;
    private DayEvidence evidence;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            15 | 日期,时刻,日前电价(元/MWh)             | {endDay},{end},{mwh}
            30 | 日期Date,时刻Time,日前电价             | {endDay},{end},{mwh}
            15 | 日期,时点,日前电价                     | {day},{end},{mwh}
            60 | time,price                             | {day} {end},{mwh}
            15 | time,price                             | {endDay}T{end}:00+08:00,{mwh}
            60 | date,hour ending,price                 | {endDay},{end},{mwh}
            60 | 日期,结束时间,电价                     | {day},{end},{mwh}
            15 | 日期,开始时间,结束时间,电价            | {day},{start},{end},{mwh}
            60 | 日期,时刻,日前电价,单位                | {day},{start},{kwh},元/kWh
            60 | 日期,时刻,日前电价（元/千瓦时）        | {day},{start},{kwh}
            60 | 日期,时刻,电价(厘/千瓦时)              | {day},{start},{mwh}
            60 | 日期,时刻,电价(分/度)                  | {day},{start},{cents}
            60 | 单位：元/kWh~日期,时刻,电价            | {day},{start},{kwh}
            60 | time,price~,ct/kWh                     | {day} {start},{cents}
            60 | 日期,时刻,电价~单位,-,元/千瓦时        | {day},{start},{kwh}
            60 | 日期,时刻,电价~Date,Time,Price~yyyy-mm-dd,hh:mm,（万元/GWh） | {day},{start},{cents}
            60 | 地区,时间,实时电价,日前预测电价,日前电价 | SD,{day} {start},7,8,{mwh}
            60 | time,RT price,DA price                 | {day} {start},7,{mwh}
            60 | time,market,price                      | {day} {start},RTM,7~{day} {start},DAM,{mwh}
            60 | time,auction,price                     | {day} {start},IDA1,7~{day} {start},DAM,{mwh}
            60 | time,price type,price                  | {day} {start},REAL_TIME_SCED,7~{day} {start},DAY_AHEAD_EX_POST,{mwh}
            60 | 日期,时刻,电价(元/万千瓦时)            | {day},{start},{mwh}0
            60 | time,price (CNY/GWh)                   | {day} {start},{mwh}000
            60 | 日期,时刻,电价(万元/GWh)               | {day},{start},{cents}
            60 | 日期,时刻,电价(千元/MWh)               | {day},{start},{kwh}
            60 | 日期,时刻,电价(角/兆瓦时)              | {day},{start},{mwh}0
            """)
    void readsALayout(int minutes, String header, String row) throws IOException {
        assertRight(table(minutes, header, row));
    }

    @ParameterizedTest
    @CsvSource({
        "15,{end}",
        "15,{start}",
        "15,{start}-{end}",
        "15,{number}",
        "60,{number}",
        "60,HE {number}",
        "30,时段{number}"
    })
    void readsPeriodsAcross(int minutes, String label) throws IOException {
        String wide =
                "日期," + periods(minutes, label, ",") + ",平均电价\n" + DAY + "," + periods(minutes, "{mwh}", ",") + ",7";
        assertRight(wide);
        assertRight("日前电价\n" + wide);
        assertRight("日期," + periods(minutes, label, ",") + "\n单位," + periods(minutes, "元/kWh", ",") + "\n" + DAY + ","
                + periods(minutes, "{kwh}", ","));
    }

    @Test
    void anEmptyLastPeriodDoesNotShiftTheOthers() throws IOException {
        String prices = periods(15, "{mwh}", ",").replaceFirst("100$", "");
        assertThat(read("date," + periods(15, "{end}", ",") + "\n" + DAY + "," + prices))
                .containsExactly(new IndexValue("SDPEAK", DAY, 580_000_000, 5));
    }

    @ParameterizedTest
    @CsvSource({"12, 24, true", "17, 24, true", "8, 23, false", "18, 24, false"})
    void aDayIsDoubtfulIfItsWholeEveningIsZero(int fromHour, int toHour, boolean isDoubtful) throws IOException {
        read(IntStream.range(0, 24)
                .mapToObj(hour -> "%s %02d:00,%d".formatted(DAY, hour, hour >= fromHour && hour < toHour ? 0 : 300))
                .collect(Collectors.joining("\n", "time,price\n", "\n")));
        assertThat(evidence.doubt(DAY).isPresent()).isEqualTo(isDoubtful);
    }

    @Test
    void readsDaysAcross() throws IOException {
        assertRight(table(15, "时刻," + DAY + "," + DAY.plusDays(1), "{end},{mwh},7"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            时间,实时电价             | 7         | has real-time prices
            实时市场出清~时间,电价    | 7         | has real-time prices
            时间,类型,电价            | 实时,7    | day-ahead prices are needed
            time,intraday price       | 7         | has intraday prices
            time,IDA2 price           | 7         | has intraday prices
            time,market,price         | REAL_TIME_SCED,7 | day-ahead prices are needed
            time,market,price         | RTPD,7    | day-ahead prices are needed
            time,Ausgleichsenergiepreis | 7       | imbalance
            time,price,unit           | 7,EUR/MWh | states its prices in EUR
            time,price~,EUR/MWh       | 7         | states its prices in EUR
            time,value,unit           | 7,MW      | not a price per MWh
            time,price (CNY/MWh),unit | 7,CNY/kWh | contradicts
            """)
    void rejectsOtherPrices(String header, String cells, String message) {
        assertThatThrownBy(() -> read(table(60, header, "{day} {start}," + cells)))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {",", " "})
    void hoursFromOneToMidnightAreDoubtfulUntilDeclared(String separator) throws IOException {
        String header = "date" + separator.strip() + "time,price";
        String ends = table(60, header, "{endDay}" + separator + "{end},{mwh}");
        read(ends);
        assertThat(evidence.doubt(DAY).orElseThrow()).contains("starts or the ends");

        source = new PowerSource(source.market(), source.unit(), Optional.of(true), Map.of(), "");
        assertRight(ends);
        read(table(60, header, "{day}" + separator + "{start},{mwh}"));
        assertThat(evidence.doubt(DAY).orElseThrow()).contains("look like the starts");
    }

    @Test
    void aMappedColumnIsTheOnlyPriceAndKeepsItsUnit() throws IOException {
        source = new PowerSource(source.market(), source.unit(), Optional.empty(), Map.of("price", "结果(元/kWh)"), "");
        assertRight(table(60, "时间,节点电价,结果(元/kWh)", "{day} {start},7,{kwh}"));
    }

    @Test
    void filesMayOverlapOnlyIfTheyAgree() throws IOException {
        String quarters = table(15, "time,price", "{day} {start},{mwh}");
        assertRight(quarters, table(60, "time,price", "{day} {start},{mwh}"));
        read(quarters, table(60, "time,price", "{day} {start},100"));
        assertThat(evidence.doubt(DAY).orElseThrow()).contains("0.csv and 1.csv", "17:00");
    }

    @Test
    void aDamagedFileIsReadOrRejectedWithAMessage() throws IOException {
        long seed = 20_250_303;
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        List<String> files = List.of(
                table(60, "日期,时刻,类型,电价,单位", "{endDay},{end},日前,{kwh},元/kWh"),
                "date," + periods(60, "{end}", ",") + "\n" + DAY + "," + periods(60, "{mwh}", ","));
        String letters = ",\n:0129-e\"/ ";
        for (int round = 0; round < 300; round++) {
            StringBuilder text = new StringBuilder(files.get(round % 2));
            random.ints(2, 0, text.length())
                    .forEach(at -> text.setCharAt(at, letters.charAt(random.nextInt(letters.length()))));
            try {
                read(text.toString());
            } catch (InputException e) {
                assertThat(e).hasMessageContaining("0.csv");
            }
        }
    }

    private void assertRight(String... texts) throws IOException {
        assertThat(read(texts))
                .contains(
                        new IndexValue("SDBASE", DAY, 200_000_000, 24), new IndexValue("SDPEAK", DAY, 580_000_000, 5));
        assertThat(evidence.doubt(DAY)).isEmpty();
    }

    private List<IndexValue> read(String... texts) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String text : texts) {
            files.add(Files.writeString(temp.resolve(files.size() + ".csv"), text));
        }
        evidence = new DayEvidence(ZONE.time());
        return ZoneValues.of(ZONE, _ -> source, files, List.of(), evidence, _ -> {});
    }

    /** A tilde ends a line. */
    private static String table(int minutes, String header, String row) {
        return (header + "~" + periods(minutes, row, "~")).replace('~', '\n');
    }

    private static String periods(int minutes, String form, String separator) {
        return IntStream.range(0, 24 * 60 / minutes)
                .mapToObj(at -> {
                    LocalDateTime start = DAY.atStartOfDay().plusMinutes((long) at * minutes);
                    LocalDateTime end = start.plusMinutes(minutes);
                    String cents = start.getHour() >= 17 && start.getHour() < 22 ? "58" : "10";
                    return form.replace("{day}", DAY.toString())
                            .replace("{start}", start.toLocalTime().toString())
                            .replace("{endDay}", end.toLocalDate().toString())
                            .replace("{end}", end.toLocalTime().toString())
                            .replace("{number}", Integer.toString(at + 1))
                            .replace("{mwh}", cents + "0")
                            .replace("{cents}", cents)
                            .replace("{kwh}", "0." + cents);
                })
                .collect(Collectors.joining(separator));
    }

    @ParameterizedTest
    @CsvSource({"山西日前电价, 山西", "Guangdong price, 广东", "山东日前电价, SD"})
    void aColumnsProvinceIsItsZone(String column, String expected, @TempDir Path own) throws IOException {
        Path file = Files.writeString(
                own.resolve("prices.csv"), "time," + column + "\n2026-07-01 00:00,300\n2026-07-01 01:00,310\n");
        List<String> zones = new ArrayList<>();
        PowerPriceReader.read(file, "SD", ZoneOffset.UTC, price -> zones.add(price.zone()));
        assertThat(zones).containsOnly(expected);
    }
}
