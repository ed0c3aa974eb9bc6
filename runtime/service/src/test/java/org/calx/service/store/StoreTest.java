package org.calx.service.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a store promises, on each engine. */
class StoreTest {
    private static final String NOTES = "CREATE TABLE note (id BIGINT PRIMARY KEY, body TEXT)";
    private static final String MORE = "ALTER TABLE note ADD done BOOLEAN; ALTER TABLE note ADD data BYTEA";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void valuesComeBackAfterReopeningAndMigrating(Engine engine) {
        String body = "'; DROP TABLE note; -- 算力 ?";
        byte[] data = {'1', '2', 0, -1};
        try (Store store = notes(engine)) {
            store.transact(t -> t.update("INSERT INTO note VALUES (?, ?)", Long.MAX_VALUE, body));
        }
        try (Store store = engine.open(folder)) {
            store.migrate("notes", List.of(NOTES, MORE));
            store.transact(t -> t.update("INSERT INTO note VALUES (?, ?, ?, ?)", 1, null, true, data));
            List<List<Object>> rows = store.transact(t -> t.query(
                    "SELECT * FROM note ORDER BY id",
                    row -> Arrays.<Object>asList(
                            row.getLong(1), row.getString(2), row.getBoolean(3), Arrays.toString(row.getBytes(4)))));
            assertThat(rows)
                    .containsExactly(
                            Arrays.asList(1L, null, true, Arrays.toString(data)),
                            Arrays.asList(Long.MAX_VALUE, body, false, "null"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSnapshotIgnoresLaterWritesAndRestoresThroughAFile(Engine engine) {
        Consumer<Store> migrate = store -> store.migrate("notes", List.of(NOTES, MORE));
        Path file = folder.resolve("Bob's copy.db");
        try (Store store = engine.open(folder)) {
            migrate.accept(store);
            store.transact(t -> t.update("INSERT INTO note VALUES (?, ?, ?, ?)", 1, null, true, new byte[] {0, -1}));
            try (Snapshot snapshot = store.transact(_ -> store.snapshot())) {
                store.transact(t -> t.update("UPDATE note SET id = 2, body = 'later', done = ?", false));
                snapshot.writeTo(file, migrate);
            }
            try (Store copy = Store.sqlite(file);
                    Snapshot snapshot = copy.snapshot()) {
                snapshot.copyTo(store);
            }

            List<String> rows = store.read(
                    Duration.ofMinutes(1),
                    t -> t.query(
                            "SELECT * FROM note",
                            row -> row.getLong(1) + " " + row.getString(2) + " " + row.getBoolean(3) + " "
                                    + Arrays.toString(row.getBytes(4))));
            assertThat(rows).containsExactly("1 null true [0, -1]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueryThatNeverEndsIsCancelled(Engine engine) {
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT 1 - i FROM n) SELECT COUNT(*) FROM n";
        try (Store store = notes(engine)) {
            assertThatThrownBy(() -> store.read(Duration.ofMillis(300), t -> t.number(endless)))
                    .isInstanceOf(StoreException.class);
            long notes = store.read(Duration.ofMinutes(1), t -> t.number("SELECT COUNT(*) FROM note"));
            assertThat(notes).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionThatThrowsWritesAndNotifiesNothing(Engine engine) {
        try (Store store = notes(engine)) {
            List<String> notified = new ArrayList<>();
            assertThatThrownBy(() -> store.transact(t -> {
                        t.update("INSERT INTO note VALUES (1, 'a')");
                        t.afterCommit(() -> notified.add("rolled back"));
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
            store.transact(t -> {
                t.afterCommit(() -> notified.add("committed with " + count(store)));
                return t.update("INSERT INTO note VALUES (1, 'b')");
            });
            assertThat(notified).containsExactly("committed with 1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFailedStatementFailsTheTransactionEvenIfItIsCaught(Engine engine) {
        try (Store store = notes(engine)) {
            assertThatThrownBy(() -> store.transact(t -> {
                        t.update("INSERT INTO note VALUES (1, 'a')");
                        assertThatThrownBy(() -> t.update("INSERT INTO note VALUES (1, 'b')"))
                                .isInstanceOf(StoreException.class);
                        return null;
                    }))
                    .isInstanceOf(StoreException.class);
            assertThat(count(store)).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource
    void migrationsApplyWholeAndAreNeitherUndoneNorEdited(Engine engine) {
        try (Store store = notes(engine)) {
            assertThatThrownBy(() -> store.migrate("notes", List.of(NOTES, MORE, "CREATE NONSENSE")))
                    .isInstanceOf(StoreException.class);
            store.migrate("notes", List.of(NOTES, MORE));
            assertThatThrownBy(() -> store.migrate("notes", List.of(NOTES)))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("is at version 2 of notes, and this release knows 1");
            assertThatThrownBy(() -> store.migrate("notes", List.of(NOTES.replace("body", "text"), MORE)))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("migration 1 of notes");
        }
    }

    @ParameterizedTest
    @EnumSource
    void transactionsOfSeveralProcessesRunOneAfterAnother(Engine engine) {
        notes(engine).close();
        Runnable writer = () -> {
            try (Store store = notes(engine)) {
                for (int i = 0; i < 25; i++) {
                    store.transact(t ->
                            t.update("INSERT INTO note (id) VALUES (?)", t.number("SELECT MAX(id) FROM note") + 1));
                }
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(writer, task -> new Thread(task).start()))
                .limit(3)
                .toList()
                .forEach(CompletableFuture::join);
        try (Store store = notes(engine)) {
            assertThat(count(store)).isEqualTo(75);
        }
    }

    @Test
    void theConfigurationChoosesTheEngineAndServicesDoNotShareTables() throws IOException {
        open("", "alpha").close();
        assertThat(folder.resolve("alpha.db")).isRegularFile();
        String postgres = "store = \"" + Engine.url() + "\"";
        try (Store alpha = open(postgres, "alpha");
                Store beta = open(postgres, "beta")) {
            alpha.migrate("notes", List.of(NOTES));
            beta.migrate("notes", List.of(NOTES));
            alpha.transact(t -> t.update("INSERT INTO note (id) VALUES (1)"));
            assertThat(count(beta)).isZero();
        }
    }

    @Test
    void aStoreThatCannotBeOpenedIsNamedWithoutItsPassword() throws IOException {
        String absent = Engine.url().replace("/postgres?", "/absent?") + "&password=hunter2";
        assertThatThrownBy(() -> open("store = \"" + absent + "\"", "alpha"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("/absent")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> open("store = \"postgres://localhost/calx\"", "alpha"))
                .hasMessageContaining("service.conf:1: store must be the path of a file, or a URL such as");
        Files.writeString(folder.resolve("prices.csv"), "date,price\n".repeat(20));
        assertThatThrownBy(() -> open("store = prices.csv", "alpha"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("prices.csv cannot be opened");
    }

    @ParameterizedTest
    @EnumSource
    void deferredRowsAreSeenByTheNextQueryAndCommitted(Engine engine) {
        try (Store store = notes(engine)) {
            store.transact(t -> {
                deferNotes(t, 1, 5_000);
                assertThat(t.number("SELECT SUM(id) FROM note WHERE body = 'note ' || id"))
                        .isEqualTo(5_000 * 5_001 / 2);
                return deferNotes(t, 5_001, 5_070);
            });
            assertThat(count(store)).isEqualTo(5_070);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLargeBatchKeepsRepeatedValuesAndTheirOneException(Engine engine) {
        int count = MultiRowInsert.MIN_ROWS_TO_SHARE + 5;
        List<Object[]> rows = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            rows.add(new Object[] {"same", id, null, id == 500 ? "odd" : "usual", 7L});
        }
        try (Store store = engine.open(folder)) {
            store.migrate("wide", List.of("CREATE TABLE wide (a TEXT, id BIGINT, b TEXT, c TEXT, d BIGINT)"));
            List<String> groups = store.transact(t -> {
                t.batch("INSERT INTO wide VALUES (?, ?, ?, ?, ?)", rows);
                return t.query(
                        "SELECT c, SUM(id) FROM wide WHERE a = 'same' AND b IS NULL AND d = 7 GROUP BY c ORDER BY c",
                        row -> row.getString(1) + " " + row.getLong(2));
            });
            assertThat(groups).containsExactly("odd 500", "usual " + (count * (count + 1) / 2 - 500));
        }
    }

    @ParameterizedTest
    @EnumSource
    void noDeferredRowOutlivesAFailure(Engine engine) {
        try (Store store = notes(engine)) {
            assertThatThrownBy(() -> store.transact(t -> deferNotes(deferNotes(t, 1, 50), 50, 4_200)))
                    .isInstanceOf(StoreException.class);
            assertThatThrownBy(() -> store.transact(t -> {
                        deferNotes(t, 1, 4_200);
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);

            store.transact(t -> deferNotes(t, 1, 40));
            assertThat(count(store)).isEqualTo(40);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatedQueryMayNestAndSeesNewColumns(Engine engine) {
        String all = "SELECT * FROM note";
        try (Store store = notes(engine)) {
            List<Integer> sizes = store.transact(t -> deferNotes(t, 1, 2)
                    .query(all, _ -> t.query(all, row -> row.getLong(1)).size()));
            assertThat(sizes).containsExactly(2, 2);

            store.migrate("notes", List.of(NOTES, MORE));
            List<Boolean> done = store.transact(t -> t.query(all, row -> row.getBoolean("done")));
            assertThat(done).containsExactly(false, false);
        }
    }

    @ParameterizedTest
    @EnumSource
    void clusteringIsNoEditOfAMigration(Engine engine) {
        try (Store store = notes(engine)) {
            store.transact(t -> deferNotes(t, 1, 3));
            store.migrate("notes", List.of(NOTES.replace("KEY", "KEY /* clustered */"), """
        CREATE TABLE one (id BIGINT PRIMARY KEY /* clustered */);
        CREATE TABLE two (a TEXT, b BIGINT, PRIMARY KEY (a, b)) /* clustered */"""));
            store.transact(t -> t.update("INSERT INTO one VALUES (?)", Long.MAX_VALUE));
            assertThat(count(store)).isEqualTo(3);
            if (engine == Engine.SQLITE) {
                List<String> indexed = store.transact(t ->
                        t.query("SELECT tbl_name FROM sqlite_master WHERE type = 'index'", row -> row.getString(1)));
                assertThat(indexed).contains("note").doesNotContain("one", "two");
            }
        }
    }

    private static Transaction deferNotes(Transaction transaction, int firstId, int lastId) {
        for (int id = firstId; id <= lastId; id++) {
            transaction.defer("INSERT INTO note VALUES (?, ?)", id, "note " + id);
        }
        return transaction;
    }

    private Store open(String text, String service) throws IOException {
        Path file = Files.writeString(folder.resolve("service.conf"), text);
        return Store.open(ConfigFile.readWithAnyKeys(file), "store", service);
    }

    private Store notes(Engine engine) {
        Store store = engine.open(folder);
        store.migrate("notes", List.of(NOTES));
        return store;
    }

    private static long count(Store store) {
        return store.transact(t -> t.number("SELECT COUNT(*) FROM note"));
    }
}
