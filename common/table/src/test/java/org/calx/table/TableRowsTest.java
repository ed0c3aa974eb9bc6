package org.calx.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableRowsTest {
    private static List<List<String>> rows(TableRows table) {
        List<List<String>> rows = new ArrayList<>();
        for (Row row = table.next(); row != null; row = table.next()) {
            rows.add(List.of(row.cells()));
        }
        return rows;
    }

    private static TableRows read(String text) {
        return TableRows.ofText("mine.csv", text);
    }

    private static TableRows read(byte[] bytes) throws IOException {
        return TableRows.of("mine.csv", TextFile.open("mine.csv", new ByteArrayInputStream(bytes)));
    }

    private static void assertRefused(String text, String message) {
        assertThatExceptionOfType(TableFault.class)
                .isThrownBy(() -> rows(read(text)))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,''", "UTF-8,\ufeff", "UTF-16LE,\ufeff", "UTF-16BE,\ufeff", "UTF-16LE,''", "UTF-16BE,''"})
    void readsEveryEncodingAndLineEnd(String charset, String mark) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            String text = mark + "name,price" + end + "Büro 北京 \uD83D\uDE80,2.5" + end;
            byte[] bytes = text.getBytes(Charset.forName(charset));
            assertThat(rows(read(bytes))).containsExactly(List.of("Büro 北京 \uD83D\uDE80", "2.5"));
            ByteArrayOutputStream small = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(small)) {
                gzip.write(bytes);
            }
            assertThat(rows(read(small.toByteArray()))).hasSize(1);
        }
    }

    @Test
    void skippedColumnsStillCountAsCells() {
        TableRows table = TableRows.ofText("t", "a,b,c\n1,\"x,\"\"y\"\"\nz\",3\n, ,\n# note\n,only here,\n4,5,6\n");
        table.skipColumnsExcept(new int[] {2});
        assertThat(table.next().cells()[2]).isEqualTo("3");
        assertThat(table.next().line())
                .as("the empty row and the note are passed over")
                .isEqualTo(6);
        assertThat(table.next().cells()[2]).isEqualTo("6");
        assertThat(table.next()).isNull();
    }

    @Test
    void findsSemicolonsAndDecimalCommas() throws IOException {
        TableRows table = read("forward;type\n2,50;call\n1.250,5;put\n");
        assertThat(table.form()).isEqualTo(new TableForm(';', ','));
        assertThat(table.next().number(0)).isEqualTo(2.5);
        assertThat(table.next().number(0)).isEqualTo(1250.5);
    }

    @Test
    void quotedCellsHoldSeparatorsAndLineEnds() throws IOException {
        assertThat(rows(read("a, b\n\"x, \"\"y\"\"\nz\" , 1\n"))).containsExactly(List.of("x, \"y\"\nz", "1"));
    }

    @Test
    void passesOverTitleEmptyRowsAndTrailingSeparators() throws IOException {
        TableRows table = read("# note\nPrices of July,,\n,,\n\nname,price,\nA,1,\n,,\n#4 Power,2,\n# end\n");
        assertThat(rows(table)).containsExactly(List.of("A", "1"), List.of("#4 Power", "2"));
        assertThat(table.comments()).containsExactly(new TableRows.Comment(1, "# note"));
        assertThat(table.leftOut()).extracting(LeftOut::line).containsExactly(2L, 9L);
    }

    @Test
    void countsWhatItDoesNotName() throws IOException {
        TableRows table = read("a,b\n1,2\n" + "# note\n".repeat(25) + "3,4\n");
        assertThat(rows(table)).hasSize(2);
        assertThat(table.leftOut())
                .hasSize(21)
                .last()
                .hasToString("line 27 is left out: so are 4 more lines before it");
    }

    @Test
    void refusesWithLineAndReason() {
        assertRefused("a,b\n1,2\n1\n", "mine.csv, line 3: has 1 columns, the header has 2");
        assertRefused("a,b\n1,2\n\"1,2\n3,4\n", "line 3: a quotation mark is opened and never closed");
        assertRefused("a,b\n\"1\"2,3\n", "line 2: has text behind a closed quotation mark");
        assertRefused("\n\n", "is empty");
    }

    @Test
    void namesTheLineOfAWrongByte() {
        byte[] bytes = ("name,price\nA,1\nB" + "\u00fc" + ",2\n").getBytes(StandardCharsets.ISO_8859_1);
        assertThatExceptionOfType(TableFault.class)
                .isThrownBy(() -> read(bytes))
                .withMessageContaining("line 3: has letters that are not UTF-8 text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PK\u0003\u0004[Content_Types].xml", "PAR1", "%PDF-1.7", "BZh9", "a\0b\0\0\0"})
    void refusesWhatIsNoText(String start) {
        assertThatExceptionOfType(TableFault.class)
                .isThrownBy(() -> read(start.getBytes(StandardCharsets.ISO_8859_1)))
                .withMessageMatching("mine.csv: is .*(CSV|gzip|binary).*");
    }
}
