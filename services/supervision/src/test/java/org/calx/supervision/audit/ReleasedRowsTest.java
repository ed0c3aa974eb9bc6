package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.calx.api.event.ExchangeEvent.OrderTriggered;
import org.calx.service.store.Store;
import org.calx.supervision.audit.internal.AuditTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log of 300 entries and a receipt that release 038e8265 wrote. Entry 10 opens Ada's account 7, and each other triggers an order. */
class ReleasedRowsTest {
    private Store store;
    private NoteKey key;
    private Receipt released;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        try (InputStream in = new GZIPInputStream(resource("audit.db.gz"));
                InputStream verifier = resource("verifier.txt");
                InputStream receipt = resource("ada.tlog-proof")) {
            Files.copy(in, folder.resolve("audit.db"));
            key = NoteKey.parse(new String(verifier.readAllBytes(), UTF_8).strip());
            released = Receipt.parse(new String(receipt.readAllBytes(), UTF_8));
        }
        store = Store.sqlite(folder.resolve("audit.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void anArchivedStoreGivesTheSameReceiptWithoutAMigration() {
        assertThat(released.verify(key, List.of())).containsEntry("name", "Ada");
        assertThat(receipt(10, released.checkpoint())).hasToString(released.toString());
        assertThat(LogCheck.run(store, key, List.of(released.checkpoint()))).isEmpty();
    }

    @Test
    void segmentsExtendTheReleasedTree() {
        NoteKey signer = NoteKey.generate(key.name(), NoteKey.LOG);
        Checkpoint old = released.checkpoint();
        store.migrate("audit", List.of(AuditTables.ROWS, AuditTables.SEGMENTS));
        Checkpoint grown = store.transact(t -> {
            AuditLog log = new AuditLog(t);
            LongStream.rangeClosed(301, 4_200).forEach(id -> log.append(t, id, id, new OrderTriggered(7, id % 4_000)));
            AuditLog.erase(t, 7);
            Checkpoint signed = log.checkpoint(t, signer);
            t.update("DELETE FROM audit_checkpoint WHERE size = ?", signed.size());
            return signed;
        });

        List<byte[]> path = store.transact(t -> MerkleTree.consistency(AuditLog.hashes(t), old.size(), grown.size()));
        assertThat(MerkleProofs.extendsTree(old.size(), grown.size(), old.root(), grown.root(), path))
                .isTrue();
        for (long leaf : List.of(0L, 287L, 299L, 300L, 304L, 4_095L, 4_199L)) {
            assertThat(receipt(leaf, grown).verify(signer, List.of())).containsEntry("timeNs", "" + (leaf + 1));
            assertThat(store.transact(t -> AuditLog.ofEvent(t, leaf + 1)).map(AuditLog.Logged::leaf))
                    .contains(leaf);
        }
        assertThat(receipt(10, old).verify(key, List.of())).doesNotContainKey("name");
        assertThat(store.transact(t -> AuditLog.find(t, AuditLog.Key.ORDER, 50)).stream()
                        .map(AuditLog.Logged::leaf))
                .containsExactly(49L, 4_049L);
        assertThat(LogCheck.run(store, key, List.of(old))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        UPDATE audit_entry SET body = (SELECT body FROM audit_entry WHERE leaf = 41) WHERE leaf = 40|40|40
        UPDATE audit_entry SET body = x'01' WHERE leaf = 40|40|40
        DELETE FROM audit_entry WHERE leaf = 40|40|40
        DELETE FROM audit_entry WHERE leaf = 0|0|0
        UPDATE audit_entry SET leaf = -leaf WHERE leaf IN (40, 44); UPDATE audit_entry SET leaf = 84 + leaf WHERE leaf < 0|40|40
        DELETE FROM audit_entry WHERE leaf >= 40; DELETE FROM audit_checkpoint|40|299
        """)
    void tamperingIsLocated(String statements, long first, long last) {
        Stream.of(statements.split(";")).forEach(sql -> store.transact(transaction -> transaction.update(sql)));

        assertThat(damage()).containsExactly(first, last);
    }

    @Test
    void anEntryForgedWithItsHashIsLocatedWithinSixteen() {
        EntryWriter writer = new EntryWriter();
        entry(40).fields().forEach((name, value) -> writer.text(name, "timeNs".equals(name) ? "1" : value));
        Entry forged = writer.finish();
        store.transact(t -> t.update(
                "UPDATE audit_entry SET body = ?, hash = ? WHERE leaf = 40", forged.bytes(), forged.leafHash()));

        assertThat(damage()).containsExactly(32L, 47L);
    }

    @Test
    void anErasureCannotHideMoreThanPersonalFields() {
        Entry hidden = entry(10).disclosing(name -> !name.matches("name|timeNs"));
        store.transact(t -> {
            t.update("INSERT INTO audit_erased VALUES (7)");
            return t.update("UPDATE audit_entry SET body = ? WHERE leaf = 10", hidden.bytes());
        });

        assertThat(damage()).containsExactly(10L, 10L);
    }

    private List<Long> damage() {
        LogCheck.Damage damage =
                LogCheck.run(store, key, List.of(released.checkpoint())).orElseThrow();
        return List.of(damage.firstEntry(), damage.lastEntry());
    }

    private Entry entry(long leaf) {
        return store.transact(t -> AuditLog.get(t, leaf)).orElseThrow().entry();
    }

    private Receipt receipt(long leaf, Checkpoint checkpoint) {
        return store.transact(t -> AuditLog.receipt(t, AuditLog.get(t, leaf).orElseThrow(), checkpoint));
    }

    private static InputStream resource(String name) {
        return ReleasedRowsTest.class.getResourceAsStream("/released-rows/" + name);
    }
}
