package org.calx.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class ZippedTextTest {
    private static final String TABLE = "month,cost\n2026-10,40949.76\n";

    private static byte[] zip(String text, String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static String read(byte[] zip) throws IOException {
        try (Reader text = TextFile.open("report.csv.zip", new ByteArrayInputStream(zip))) {
            return text.readAllAsString();
        }
    }

    @Test
    void theOneTableIsRead() throws IOException {
        assertThat(read(zip(TABLE, "report-00001.csv"))).isEqualTo(TABLE);
        assertThat(read(zip(TABLE, "账单.CSV", "__MACOSX/._账单.CSV"))).isEqualTo(TABLE);
    }

    @Test
    void aSecondFileIsNotIgnored() {
        assertThatThrownBy(() -> read(zip(TABLE, "a.csv", "b.csv"))).hasMessageContaining("several files");
    }

    @Test
    void expansionIsLimited() {
        assertThatThrownBy(() -> read(zip("a".repeat(17 << 20), "a.csv"))).hasMessageContaining("500 times its size");
    }

    @Test
    void aDamagedArchiveGivesTheWholeTextOrIsRejected() throws IOException {
        long seed = 20_261_003;
        Random random = new Random(seed);
        byte[] whole = zip(TABLE, "a.csv");
        for (int round = 0; round < 500; round++) {
            byte[] damaged =
                    Arrays.copyOf(whole, round % 2 == 0 ? whole.length : 40 + random.nextInt(whole.length - 40));
            damaged[4 + random.nextInt(damaged.length - 4)] = (byte) random.nextInt();
            try {
                assertThat(read(damaged)).as("seed %d, round %d", seed, round).isEqualTo(TABLE);
            } catch (TableFault e) {
                assertThat(e).hasMessageContaining("report.csv.zip");
            } catch (IOException e) {
                assertThat(e.getMessage()).as("seed %d, round %d", seed, round).isNotBlank();
            }
        }
    }

    @Test
    void aWorkbooksPartsAreFoundByTheirRelationships() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (var part : Map.of(
                            "_rels/.rels",
                            "<r><Relationship Type='x/officeDocument' Target='book.xml'/></r>",
                            "book.xml",
                            "<workbook><sheet name='s' id='1'/></workbook>",
                            "_rels/book.xml.rels",
                            "<r><Relationship Id='1' Target='s.xml'/><Relationship Type='x/sharedStrings' Target='/t.xml'/></r>",
                            "T.xml",
                            "<sst><si><t>price</t></si></sst>",
                            "s.xml",
                            "<worksheet><row r='1'><c r='A1' t='s'><v>0</v></c></row></worksheet>")
                    .entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThat(TextFile.open("book", new ByteArrayInputStream(bytes.toByteArray()))
                        .readAllAsString())
                .contains("price");
    }
}
