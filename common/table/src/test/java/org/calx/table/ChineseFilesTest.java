package org.calx.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.ColumnMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables as they are saved in China. */
class ChineseFilesTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "GB18030", "UTF-16"})
    void readsHeadersDatesAndNumbers(String charset) throws IOException {
        Path file = Files.writeString(
                temp.resolve("prices.csv"), "日期,价格(万元),数量,金额\n2026年7月8日,5.84,１２,1.5万\n", Charset.forName(charset));
        try (TableRows rows = TableRows.open(file)) {
            Row row = rows.next();
            assertThat(TimeForm.day(row.text(rows.columns().place("date")))).isEqualTo(LocalDate.of(2026, 7, 8));
            assertThat(row.number(rows.columns().place("price"))).isEqualTo(58_400);
            assertThat(row.number(rows.columns().place("quantity"))).isEqualTo(12);
            assertThat(row.number(rows.columns().place("amount"))).isEqualTo(15_000);
        }
    }

    @Test
    void readsAWorkbooksDatesStringsAndNumbers() throws IOException {
        try (TableRows rows = TableRows.open(workbook("<sheet name='a' id='1'/>"))) {
            assertThat(rows.columns().names()).containsExactly("日期", "price");
            assertThat(rows.next().cells()).containsExactly("2026-01-01", "0.3");
        }
    }

    @Test
    void doesNotChooseAmongSheets() throws IOException {
        Path file = workbook("<sheet name='a' id='1'/><sheet name='b' id='1'/>");
        assertThatThrownBy(() -> TableRows.open(file)).hasMessageContaining("several sheets with data (a, b)");
    }

    @Test
    void readsTheNamedSheetWithItsEscapesAndDurations() throws IOException {
        Path file = workbook("<sheet name='a' id='1'/><sheet name='b' id='2'/>");
        assertThat(firstRow(file, "b")).containsExactly("a\tb_x000D_", "36:00");
        assertThatThrownBy(() -> firstRow(file, "c")).hasMessageContaining("its sheets are a, b");
    }

    private static String[] firstRow(Path file, String sheet) {
        return new ColumnMap(Map.of(), sheet).reading(() -> {
            try (TableRows rows = TableRows.open(file)) {
                return rows.next().cells();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void readsASecondHeaderAndUnitsBelowTheFirst() {
        TableRows rows = TableRows.ofText(
                "t",
                "日期,收盘价,金额,涨跌幅,价格\nDate,Close,Amount,Change,Price\n\n单位,点,亿元,%,元/台/月\n2026-07-08,3500.5,1.5,2,9\n");
        Row row = rows.next();

        assertThat(row.line()).isEqualTo(5);
        assertThat(row.number(rows.columns().place("close"))).isEqualTo(3500.5);
        assertThat(row.number(rows.columns().place("amount"))).isEqualTo(150_000_000);
        assertThat(row.number(rows.columns().place("涨跌幅(%)"))).isEqualTo(0.02);
        assertThat(rows.columns().place("price"))
                .as("a month's rent is no price")
                .isNegative();
        assertThat(rows.leftOut()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"USD,", "-,-", ",n/a", "EUR,USD", "total,%"})
    void aRowWithoutNumbersIsStillData(String row) {
        assertThat(TableRows.ofText("t", "currency,amount\n" + row + "\nEUR,5\n")
                        .next()
                        .line())
                .isEqualTo(2);
    }

    @Test
    void findsBilingualColumns() {
        Columns columns = new Columns(List.of("Date (日期)", "前收盘Close", "收盘Close", "样本数量ConsNumber"));
        assertThat(columns.place("date")).isZero();
        assertThat(columns.place("close")).isEqualTo(2);
    }

    @Test
    void knowsAModelByItsNamesAndTakesAnOperatorsOwn() throws IOException {
        Accelerators all =
                Accelerators.builtIn().with(Files.writeString(temp.resolve("own.csv"), "model,names\nMLU590,思元590\n"));
        assertThat(new String[] {all.name("昇腾910B"), all.name("910B"), all.name("Ascend 910B")})
                .containsOnly("ASCEND910B");
        assertThat(all.name("思元590")).isEqualTo("MLU590");
    }

    private Path workbook(String sheets) throws IOException {
        Map<String, String> parts = Map.of(
                "xl/workbook.xml", "<workbook>" + sheets + "</workbook>",
                "xl/_rels/workbook.xml.rels",
                        "<r><Relationship Id='1' Target='sheet.xml'/><Relationship Id='2' Target='other.xml'/></r>",
                "xl/sharedStrings.xml", "<sst><si><r><t>日</t></r><r><t>期</t></r></si></sst>",
                "xl/styles.xml", "<s><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='46'/></cellXfs></s>",
                "xl/other.xml", """
                    <w><row><c t='str'><v>job</v></c><c t='str'><v>time</v></c></row>
                    <row><c t='inlineStr'><is><t>a_x0009_b_x005F_x000D_</t></is></c><c s='2'><v>1.5</v></c></row></w>""",
                "xl/sheet.xml", """
                    <w><row><c t='s'><v>0</v></c><c t='inlineStr'><is><t>price</t></is></c></row>
                    <row><c s='1'><v>46023</v></c><c><v>0.30000000000000004</v></c></row></w>""");
        Path file = temp.resolve("prices.xlsx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file;
    }
}
