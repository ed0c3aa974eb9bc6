package org.calx.supervision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.service.store.Snapshot;
import org.calx.service.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SameTreeTest {
    private static final int LAST_EVENT = 700;
    private static final int ERASED = 1;

    record Named(int accountId, String name) {}

    @Test
    void aStoreThatWentBackSignsTheSameTreeWhereverTransactionsAndRestartsFall(@TempDir Path temp) {
        NoteKey key = NoteKey.generate("venue.example/audit", NoteKey.LOG);
        Checkpoint signed;
        try (Store original = Store.sqlite(temp.resolve("original.db"))) {
            original.migrate("audit", List.of(AuditLog.TABLES));
            append(original, 1, 10);
            original.transact(sql -> AuditLog.erase(sql, ERASED));
            try (Snapshot snapshot = original.snapshot()) {
                snapshot.writeTo(temp.resolve("behind.db"), _ -> {});
            }
            append(original, 11, LAST_EVENT);
            signed = original.transact(sql -> new AuditLog(sql).checkpoint(sql, key));
        }
        try (Store behind = Store.sqlite(temp.resolve("behind.db"))) {
            append(behind, 11, 100);
            append(behind, 101, 256);
            append(behind, 257, 301);
            append(behind, 302, LAST_EVENT);

            assertThat(behind.transact(sql -> new AuditLog(sql).checkpoint(sql, key))
                            .text())
                    .isEqualTo(signed.text());
            assertThat(LogCheck.run(behind, key, List.of(signed))).isEmpty();
        }
    }

    /** With a new writer. Most of the accounts first appear after the store's copy. */
    private static void append(Store store, int first, int last) {
        store.transact(sql -> {
            AuditLog log = new AuditLog(sql);
            IntStream.rangeClosed(first, last)
                    .forEach(event -> log.append(sql, event, event, new Named(event % 150, "Ada")));
            return null;
        });
    }
}
