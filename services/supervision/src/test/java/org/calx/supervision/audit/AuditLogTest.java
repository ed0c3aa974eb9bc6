package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.calx.service.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String ZERO_KEY = "00".repeat(16);

    private record Priced(long orderId, String symbol) {}

    private record Named(int accountId, String name) {}

    private final NoteKey key = NoteKey.generate("test", NoteKey.LOG);
    private Store store;
    private AuditLog log;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Store.sqlite(folder.resolve("audit.db"));
        store.migrate("audit", List.of(AuditLog.TABLES));
        log = store.transact(AuditLog::new);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aBacklogIsStoredInOrderUnderItsCheckpoint() {
        int count = 5 * EntryQueue.CHUNK_ENTRIES + 7;
        Checkpoint checkpoint = store.transact(t -> {
            for (int id = 1; id <= count; id++) {
                assertThat(log.append(t, id, 0, new Priced(id, symbol(id)))).isEqualTo(id - 1);
            }
            return log.checkpoint(t, key);
        });

        List<AuditLog.Logged> entries = all();
        assertThat(checkpoint.size()).isEqualTo(count);
        assertThat(entries)
                .hasSize(count)
                .allMatch(each -> each.entry().fields().get("symbol").equals(symbol((int) each.leaf() + 1)));
        assertThat(LogCheck.run(store, key, List.of(checkpoint))).isEmpty();
        assertThat(entries.stream().map(AuditLogTest::firstSalt).distinct().count())
                .isEqualTo(count);
    }

    @Test
    void queuedEntriesCommitAndRollBackWithTheirTransaction() {
        store.transact(t -> log.append(t, 1, 0, new Priced(1, "A")));
        assertThatThrownBy(() -> store.transact(t -> {
                    for (int id = 2; id < 5 * EntryQueue.CHUNK_ENTRIES; id++) {
                        log.append(t, id, 0, new Priced(id, "B"));
                    }
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);

        assertThat(all()).hasSize(1);
    }

    /** The salts are AES-128 of the counters 1 and 2 under the zero key, from test cases 1 and 2 of the GCM specification. */
    @Test
    void aPackedEntryDerivesItsSalts() {
        byte[] packed = HEX.parseHex("fe" + ZERO_KEY + "00000001" + "03613d31" + "04623d3233");
        byte[] plain = HEX.parseHex("00000013" + "58e2fccefa7e3061367f1d57a4e7455a" + "613d31" + "00000014"
                + "0388dace60b6a392f328c2b971b2fe78" + "623d3233");

        assertThat(PackedEntries.unpack(packed)).isEqualTo(plain);
        assertThat(PackedEntries.unpack(plain)).isEqualTo(plain);
        assertThat(PackedEntries.pack(new Entry(plain), HEX.parseHex(ZERO_KEY), 1))
                .isEqualTo(packed);
    }

    @Test
    void noChangedOrShortenedPackedEntryKeepsItsHash() {
        store.transact(t -> log.append(t, 1, 0, new Priced(1, "A")));
        byte[] body = body(0);
        byte[] hash = all().getFirst().hash();
        for (int at = 0; at < body.length; at++) {
            byte[] flipped = body.clone();
            flipped[at] ^= (byte) 0x81;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(body, at))) {
                Entry read = new Entry(PackedEntries.unpack(damaged));
                assertThat(hasHash(read, hash)).as("byte " + at).isFalse();
            }
        }
    }

    @Test
    void noStoredKeyYieldsPersonalSaltsOrThoseOfAnotherTransaction() {
        store.transact(t -> {
            log.append(t, 1, 0, new Priced(1, "A"));
            return log.append(t, 2, 0, new Named(7, "Ada"));
        });
        store.transact(t -> log.append(t, 3, 0, new Priced(2, "A")));

        String derived = new String(Salts.of(Arrays.copyOfRange(body(0), 1, 17), 0, 1_000), ISO_8859_1);
        assertThat(all().stream().map(each -> derived.contains(firstSalt(each))))
                .containsExactly(true, false, false);
    }

    @Test
    void anErasureHoldsForTheRestOfItsTransaction() {
        store.transact(t -> {
            log.append(t, 1, 0, new Named(7, "Ada"));
            log.append(t, 2, 0, new Named(8, "Bob"));
            AuditLog.erase(t, 7);
            log.append(t, 3, 0, new Named(8, "Bob"));
            return log.append(t, 4, 0, new Named(7, "Ada"));
        });

        assertThat(all().stream().map(each -> each.entry().fields().get("name")))
                .containsExactly(null, "Bob", "Bob", null);
        assertThat(LogCheck.run(store, key, List.of())).isEmpty();
    }

    /** Of every length up to and beyond the longest field that is packed. */
    private static String symbol(int id) {
        return "x".repeat(id % 260);
    }

    private static boolean hasHash(Entry entry, byte[] hash) {
        try {
            return Arrays.equals(entry.leafHash(), hash);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static String firstSalt(AuditLog.Logged logged) {
        return new String(logged.entry().bytes(), Integer.BYTES, Entry.SALT_BYTES, ISO_8859_1);
    }

    private byte[] body(long leaf) {
        return store.transact(t -> t.first("SELECT body FROM audit_entry WHERE leaf = ?", row -> row.getBytes(1), leaf))
                .orElseThrow();
    }

    private List<AuditLog.Logged> all() {
        return store.transact(t -> {
            List<AuditLog.Logged> entries = new ArrayList<>();
            AuditLog.read(t, 0, Long.MAX_VALUE, entries::add);
            return entries;
        });
    }
}
