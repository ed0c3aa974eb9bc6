package org.calx.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers, times and truth in one cell. */
class CellFormsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ".|1250.5|1250.5",
                ".|1,250.50|1250.50",
                ".|1,250,000|1250000",
                ".|-.5|-.5",
                ".|2.5E-3|2.5E-3",
                ".|1.234|1.234",
                ".|1'250.5|1250.5",
                ",|2,50|2.50",
                ",|1.250,5|1250.5",
                ",|1 250,5|1250.5",
                ",|1,234|1.234",
                ",|7|7",
                ".|\u22121.5|-1.5"
            })
    void readsNumbersByTheDecimalSign(char sign, String text, String plain) {
        assertThat(new Decimals(sign).plain(text)).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                ",|1.234|'1.234' can be 1.234 or 1234: other numbers of the file have a decimal comma",
                ".|1,234|'1,234' can be 1.234 or 1234: other numbers of the file have a decimal point",
                ".|0,5|'0,5' has a decimal comma, other numbers of the file have a point",
                ".|#REF!|'#REF!' is an error that the spreadsheet shows",
                ".|#N/A|'#N/A' is an error",
                ".|########|did not fit its column",
                ".|0x10|is not a finite decimal number",
                ".|NaN|is not a finite decimal number",
                ".|1e999|is not a finite decimal number",
                ".|12%|is not a finite decimal number"
            })
    void refusesWhatIsNoNumberOrTwo(char sign, String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Decimals(sign).number(text))
                .withMessageContaining(reason);
    }

    @Test
    void numbersThatShowNoDecimalSignAreRefusedWithBothReadings() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Decimals((char) 0).number("2.500"))
                .withMessageStartingWith(
                        "'2.500' can be 2.500 or 2500; write one number of the file with two decimals");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-07-14|2026-07-14T00:00", "2026-07-14 00:15|2026-07-14T00:15",
                        "2026-07-14T13:00:05|2026-07-14T13:00:05",
                "14.07.2026 24:00|2026-07-15T00:00", "7/14/2026|2026-07-14T00:00", "14/7/2026 1:00 PM|2026-07-14T13:00",
                "Jul 14, 2026|2026-07-14T00:00", "Tue Jul 14 2026|2026-07-14T00:00", "14-Jul-2026|2026-07-14T00:00",
                "1949-01|1949-01-01T00:00", "20260714|2026-07-14T00:00", "5/5/2026|2026-05-05T00:00",
                "01.01.2020 23:00 - 02.01.2020 00:00|2020-01-01T23:00", "2026/7/4 0:00|2026-07-04T00:00"
            })
    void readsTimes(String text, String start) {
        assertThat(TimeForm.of(List.of(text)).read(text).start()).hasToString(start);
    }

    @Test
    void aPeriodAndAnOffsetAreKept() {
        TableTime period = TimeForm.of(List.of()).read("2023-01-30 23:00 - 00:00");
        assertThat(period.end()).hasToString("2023-01-31T00:00");
        assertThat(TimeForm.of(List.of()).read("2026-07-14T00:00Z").offset()).isEqualTo(ZoneOffset.UTC);
        assertThat(TimeForm.of(List.of()).read("2026-07-14 00:00:00+02:00").offset())
                .isEqualTo(ZoneOffset.ofHours(2));
    }

    @Test
    void theColumnTellsDayFromMonthOrBothReadingsAreTold() {
        assertThat(TimeForm.of(List.of("7/5/2026", "13/5/2026"))
                        .read("7/5/2026")
                        .day())
                .hasToString("2026-05-07");
        assertThat(TimeForm.of(List.of("7/5/2026", "5/13/2026"))
                        .read("7/5/2026")
                        .day())
                .hasToString("2026-07-05");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TimeForm.of(List.of("7/5/2026")).read("7/5/2026"))
                .withMessage("'7/5/2026' can be 2026-05-07 or 2026-07-05; no other cell of the column shows the order, "
                        + "so write days as 2026-07-14");
    }

    @ParameterizedTest
    @CsvSource({"2026-02-30", "Average", "31.04.2026", "7.14.26", "46217", "''"})
    void refusesWhatIsNoTime(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TimeForm.of(List.of(text)).read(text))
                .withMessageStartingWith("'" + text + "'");
    }

    @Test
    void yesAndNoInTheirForms() {
        assertThat(Arrays.asList("TRUE", "True", "1", "yes", "Y")).allMatch(Truth::of);
        assertThat(Arrays.asList("FALSE", "false", "0", "no", "")).noneMatch(Truth::of);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Truth.of("maybe"))
                .withMessageContaining("neither yes nor no");
    }

    @Test
    void aTypesetMinusIsAMinus() {
        assertThat(new Decimals(',').cell("\u22123,5")).isEqualTo("-3.5");
        assertThat(new Decimals('.').cell("\u22123.5")).isEqualTo("-3.5");
    }
}
