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
import org.calx.service.store.Store;
import org.calx.support.internal.cold.ColdFiles;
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
                    assertThat(store.<String>transact(
                                    sql -> Statements.read(sql, 2, date, format).orElseThrow()))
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
        Statements statements = new Statements(folder.resolve("statements"), true);
        store.transact(sql -> {
            statements.look(sql);
            while (statements.hasDue()) {
                statements.copy(sql);
            }
            return null;
        });
        for (int files = 0; store.transact(ColdStatements::moveSome); files++) {
            assertThat(files).isLessThan(DATES);
        }
    }

    private static long number(Store store, String query) {
        return store.transact(sql -> sql.number(query));
    }
}
