package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.event.ExchangeEvent.TimerFired;
import org.calx.report.Seeds;
import org.calx.service.store.Store;
import org.calx.supervision.audit.internal.ByteReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String ZERO_KEY = "00".repeat(16);

    private record Priced(long orderId, String symbol) {}

    private record Labelled(int accountId, long labelHigh) {}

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
        int count = SegmentWriter.SEGMENT_ENTRIES + 307;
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
    void entriesCommitAndRollBackWithTheirTransaction() {
        store.transact(t -> log.append(t, 1, 0, new Priced(1, "A")));
        assertThatThrownBy(() -> store.transact(t -> {
                    for (int id = 2; id < SegmentWriter.SEGMENT_ENTRIES + 7; id++) {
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
    }

    @Test
    void noChangedOrShortenedSegmentKeepsItsHash() {
        store.transact(t -> log.append(t, 1, 0, new Priced(1, "A")));
        byte[] body = chunk(0);
        byte[] hash = all().getFirst().hash();
        for (int at = 0; at < body.length; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = body.clone();
                flipped[at] ^= (byte) (1 << bit);
                assertThat(hasHash(flipped, hash)).as("byte " + at).isFalse();
            }
            assertThat(hasHash(Arrays.copyOf(body, at), hash)).isFalse();
        }
    }

    @Test
    void noStoredKeyYieldsPersonalSaltsOrThoseOfAnotherBlock() {
        store.transact(t -> {
            log.append(t, 1, 0, new Priced(1, "A"));
            return log.append(t, 2, 0, new Named(7, "Ada"));
        });
        store.transact(t -> {
            IntStream.rangeClosed(3, SegmentWriter.BLOCK_ENTRIES + 1)
                    .forEach(id -> log.append(t, id, 0, new Priced(2, "A")));
            return null;
        });

        byte[] saltKey = store.transact(t -> new Segments(t).open().getFirst().saltKey());
        String derived = new String(Salts.of(saltKey, 0, 10_000), ISO_8859_1);
        assertThat(Stream.of(0, 1, SegmentWriter.BLOCK_ENTRIES)
                        .map(all()::get)
                        .map(each -> derived.contains(lastSalt(each))))
                .containsExactly(true, false, false);
    }

    @Test
    void anOfficersNoteAfterAnErasureOpensNoEarlierEntry() {
        store.transact(t -> {
            log.append(t, 1, 0, new Named(7, "Ada"));
            AuditLog.erase(t, 7);
            log.append(t, 0, 0, new Named(7, "a note"));
            return log.append(t, 2, 0, new Named(7, "Ada"));
        });

        assertThat(all().stream().map(each -> each.entry().fields().get("name")))
                .containsExactly(null, "a note", null);
        store.transact(t -> AuditLog.erase(t, 7));
        assertThat(all()).allMatch(each -> each.entry().withheld() == 1);
    }

    @Test
    void aTileThatIsRewrittenWithOtherValuesIsLocated() {
        int tile = 1 << StoredHashes.TILE_LEVELS;
        store.transact(t -> {
            IntStream.rangeClosed(1, 3 * tile).forEach(id -> log.append(t, id, 0, new Priced(id, "A")));
            return log.checkpoint(t, key);
        });
        SegmentEncoder forged = new SegmentEncoder(0);
        List<StoredEntry> honest = store.transact(t -> new Segments(t).open());
        Row row = new Row();
        for (int id = 1; id <= 3 * tile; id++) {
            forged.saltKey(honest.get(id - 1).saltKey(), honest.get(id - 1).firstSalt());
            row.fill(id, 0, new Priced(id, id == tile + 40 ? "B" : "A"));
            forged.add(forged.shapeOf(row), row);
        }
        store.transact(t -> t.update("UPDATE audit_chunk SET body = ?", forged.out.from(0)));

        assertThat(LogCheck.run(store, key, List.of()).orElseThrow())
                .matches(damage -> damage.firstEntry() == tile && damage.lastEntry() == 2 * tile - 1);
    }

    @Test
    void anErasureCannotHideMoreThanPersonalFields() {
        store.transact(t -> log.append(t, 1, 0, new Priced(1, "A")));
        SegmentEncoder forged = new SegmentEncoder(0);
        forged.saltKey(new byte[Salts.KEY_BYTES], 0);
        Row row = new Row();
        row.fill(1, 0, new Priced(1, "A"));
        row.values[row.count - 1] = new PersonalField(new byte[Sha256.BYTES], new byte[0]);
        forged.add(forged.shapeOf(row), row);
        store.transact(t -> t.update("UPDATE audit_chunk SET body = ?", forged.out.from(0)));

        assertThat(LogCheck.run(store, key, List.of()).orElseThrow().reason()).contains("hides symbol");
    }

    @Test
    void aKeyThatIsDeletedWithoutAnErasureIsDamage() {
        store.transact(t -> log.append(t, 1, 0, new Named(7, "Ada")));
        store.transact(t -> t.update("DELETE FROM audit_person"));

        assertThat(LogCheck.run(store, key, List.of()).orElseThrow().reason()).contains("was not erased");
    }

    @Test
    void anEventMayBeMissingOnlyBetweenCommands() {
        store.transact(t -> {
            log.append(t, 1, 0, new TimerFired(1));
            log.append(t, 5, 0, new Priced(1, "A"));
            return log.append(t, 7, 0, new Priced(2, "A"));
        });

        assertThat(LogCheck.run(store, key, List.of()))
                .contains(new LogCheck.Damage(2, 2, "event 7 stands where event 6 belongs"));
    }

    @Test
    void thinningKeepsTheLastCheckpointOfEachStretchAndTheNamedOne() {
        List<Long> sizes = List.of(5L, 6L, 7L, 4_095L, 4_096L, 5_000L);
        List<Long> kept = store.transact(t -> {
            sizes.forEach(size -> t.update("INSERT INTO audit_checkpoint VALUES (?, '')", size));
            AuditLog.thinCheckpoints(t, 7, 6);
            return t.query("SELECT size FROM audit_checkpoint ORDER BY size", row -> row.getLong(1));
        });

        assertThat(kept).containsExactly(6L, 4_095L, 5_000L);
    }

    /** Whatever the commits, restarts and rollbacks, the log has exactly the committed events, finds them and proves them. */
    @Test
    void randomHistoriesAreReadBackFoundAndProved() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<Record> committed = new ArrayList<>();
        List<Checkpoint> signed = new ArrayList<>();
        while (committed.size() < 2 * SegmentWriter.SEGMENT_ENTRIES + 500) {
            List<Record> batch = Stream.generate(() -> randomEvent(random))
                    .limit(random.nextBoolean() ? random.nextInt(1, 9) : random.nextInt(1, 900))
                    .toList();
            boolean isLost = random.nextInt(6) == 0;
            Throwable failure = catchThrowable(() -> signed.add(store.transact(t -> {
                batch.forEach(event -> log.append(t, log.size() + 1, 0, event));
                Checkpoint checkpoint = log.checkpoint(t, key);
                if (isLost) {
                    throw new ArithmeticException();
                }
                return checkpoint;
            })));
            assertThat(failure == null).isNotEqualTo(isLost);
            committed.addAll(isLost ? List.of() : batch);
            log = isLost || random.nextInt(6) == 0 ? store.transact(AuditLog::new) : log;
        }

        List<AuditLog.Logged> entries = all();
        assertThat(entries).hasSameSizeAs(committed);
        entries.forEach(each -> assertThat(new Entry(each.entry().bytes())
                        .fields().entrySet().stream().map(Object::toString).toList())
                .isEqualTo(EventFields.of(each.leaf() + 1, 0, committed.get((int) each.leaf()))));
        assertThat(LogCheck.run(store, key, signed)).isEmpty();
        for (int i = 0; i < 30; i++) {
            assertFoundAndProved(committed, random.nextInt(committed.size()), signed.getLast());
        }
    }

    private void assertFoundAndProved(List<Record> committed, int leaf, Checkpoint checkpoint) {
        store.transact(t -> {
            AuditLog.Logged logged = AuditLog.ofEvent(t, leaf + 1).orElseThrow();
            assertThat(logged.leaf()).isEqualTo(leaf);
            assertThat(AuditLog.receipt(t, logged, checkpoint).verify(key, List.of()))
                    .containsEntry("eventSequence", "" + (leaf + 1));
            if (committed.get(leaf) instanceof Priced priced) {
                assertThat(AuditLog.find(t, AuditLog.Key.ORDER, priced.orderId).stream()
                                .map(found -> (int) found.leaf()))
                        .containsExactlyElementsOf(IntStream.range(0, committed.size())
                                .filter(i ->
                                        committed.get(i) instanceof Priced other && other.orderId == priced.orderId)
                                .boxed()
                                .toList());
            }
            return null;
        });
    }

    private static Record randomEvent(Random random) {
        return switch (random.nextInt(5)) {
            case 0 -> new Named(random.nextInt(-1, 5), "\u00e9=\n".repeat(random.nextInt(40)));
            case 1 -> new Labelled(random.nextInt(1, 5), random.nextBoolean() ? 0 : random.nextLong());
            case 2 -> new Priced(random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE, null);
            default -> new Priced(random.nextInt(1, 2_000), symbol(random.nextInt(260)));
        };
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

    private static String symbol(int id) {
        return "x".repeat(id % 260);
    }

    private static boolean hasHash(byte[] segment, byte[] hash) {
        try {
            StoredEntry entry =
                    SegmentDecoder.decode(new ByteReader(segment), 0, 1).getFirst();
            return Arrays.equals(entry.open(null).leafHash(), hash);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static String lastSalt(AuditLog.Logged logged) {
        byte[] bytes = logged.entry().bytes();
        int length = List.copyOf(logged.entry().fields().entrySet())
                .getLast()
                .toString()
                .length();
        return new String(bytes, bytes.length - length - Entry.SALT_BYTES, Entry.SALT_BYTES, ISO_8859_1);
    }

    private static String firstSalt(AuditLog.Logged logged) {
        return new String(logged.entry().bytes(), Integer.BYTES, Entry.SALT_BYTES, ISO_8859_1);
    }

    private byte[] chunk(long leaf) {
        return store.transact(
                        t -> t.first("SELECT body FROM audit_chunk WHERE first_leaf = ?", row -> row.getBytes(1), leaf))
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
