package org.calx.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.service.store.Store;
import org.calx.support.cold.ColdFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ColdStatementsTest {
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 4);
    private static final int DATES = ColdStatements.HOT_DATES + 2;
    private static final List<String> FORMATS = List.of("txt", "csv");

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Engine.class)
    void olderDatesLeaveTheStoreAndAreReadAndReplacedAsBefore(Engine engine) throws IOException {
        try (Store store = engine.open(folder)) {
            store.migrate("records", Schema.MIGRATIONS);
            store.useColdFiles(ColdFiles.in(folder.resolve("cold/records")));
            for (int day = 0; day < DATES; day++) {
                write(day, "first", 1_000);
            }
            collect(store);
            assertThat(number(store, "SELECT COUNT(DISTINCT business_date) FROM statements WHERE LENGTH(content) > 0"))
                    .isEqualTo(ColdStatements.HOT_DATES);

            write(0, "first", 2_000);
            collect(store);
            assertThat(number(store, "SELECT COUNT(*) FROM statement_files")).isEqualTo(2);
            write(1, "second", 2_000);
            collect(store);

            for (int day = 0; day < DATES; day++) {
                LocalDate date = FIRST.plusDays(day);
                for (String format : FORMATS) {
                    assertThat(store.<String>transact(sql -> Statements.read(sql, 2, date, format)
                                    .flatMap(StoredStatement::whole)
                                    .orElseThrow()))
                            .isEqualTo(Files.readString(folder.resolve("statements/" + date + "/2." + format)));
                }
            }

            for (File file : folder.resolve("cold/records/statements").toFile().listFiles()) {
                Files.write(file.toPath(), new byte[(int) file.length()]);
            }
            assertThatThrownBy(() -> store.transact(sql -> Statements.read(sql, 2, FIRST, FORMATS.getFirst())))
                    .hasMessageContaining(".gz is damaged");
        }
    }

    @Test
    void aLargeStatementGoesStraightToAColdFileAndIsCompressedOnce() throws IOException {
        Path day = Files.createDirectories(folder.resolve("statements/" + FIRST));
        String text = "成交 1\n".repeat(200_000);
        Path file = Files.writeString(day.resolve("1.zh.txt"), text);
        try (Store store = Engine.SQLITE.open(folder)) {
            store.migrate("records", Schema.MIGRATIONS);
            store.useColdFiles(ColdFiles.in(folder.resolve("cold/records")));
            collect(store);
            assertThat(number(store, "SELECT SUM(LENGTH(content)) FROM statements"))
                    .isZero();
            assertThat(store.transact(LargeStatement.of(FIRST.toString(), file).orElseThrow()::isStored))
                    .isTrue();

            Files.writeString(file, text + "end\n");
            Files.setLastModifiedTime(day, FileTime.fromMillis(1_000));
            collect(store);

            StoredStatement stored =
                    store.transact(sql -> Statements.read(sql, 1, FIRST, "zh")).orElseThrow();
            assertThat(stored.whole()).contains(text + "end\n");
            // A line has nine bytes.
            assertThat(stored.part(9, 20)).contains(new StoredStatement.Part("成交 1\n成交 1\n", Optional.of(27L)));
            assertThat(stored.part(10, 20)).isEmpty();
            assertThat(stored.part(9_000_000, 20)).isEmpty();
        }
    }

    private void write(int day, String version, long modifiedMs) throws IOException {
        Path date = Files.createDirectories(folder.resolve("statements/" + FIRST.plusDays(day)));
        for (int account = 1; account <= 3; account++) {
            for (String format : FORMATS) {
                Path file = date.resolve(account + "." + format);
                Files.writeString(file, version + " " + file);
            }
        }
        Files.setLastModifiedTime(date, FileTime.fromMillis(modifiedMs));
    }

    private void collect(Store store) {
        Statements statements = new Statements(folder.resolve("statements"), true, () -> {});
        store.transact(sql -> {
            statements.look(sql);
            return null;
        });
        while (statements.hasDue()) {
            store.transact(sql -> {
                statements.copy(sql);
                return null;
            });
        }
        for (int files = 0; store.transact(ColdStatements::moveSome); files++) {
            assertThat(files).isLessThan(DATES);
        }
    }

    private static long number(Store store, String query) {
        return store.transact(sql -> sql.number(query));
    }
}
