package org.calx.supervision.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.calx.service.internal.recovery.LostNote;
import org.calx.service.internal.recovery.OpenItem;
import org.calx.service.internal.recovery.OpenItems;
import org.calx.service.internal.recovery.TailNotes;
import org.calx.service.store.Snapshot;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostWorkTest {
    @TempDir
    Path folder;

    @Test
    void lostEventsGiveTheSameTreeAndALostEntryOfItsOwnAnItem() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            venue.approve(SupervisedVenue.MAKER, SupervisedVenue.person("Ann Maker"));
            lose(venue, venue::traderMayTrade);
            assertThat(open(venue, "audit")).isEmpty();

            lose(venue, () -> venue.approve(SupervisedVenue.TRADER, SupervisedVenue.person("Bo Trader")));
            assertThat(open(venue, "audit")).hasSize(1);
        }
    }

    @Test
    void aLostNoteOfARootIsComparedWithTheTreeAtItsSize() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            Checkpoint signed = venue.store.transact(AuditLog::latest).orElseThrow();
            String root = Base64.getEncoder().encodeToString(signed.root());
            venue.traderMayTrade();
            leave(venue, LostNote.of(1, "audit_root", signed.size(), root));
            assertThat(open(venue, "audit")).isEmpty();

            leave(venue, LostNote.of(1, "audit_root", signed.size() + 1, root));
            assertThat(open(venue, "audit")).hasSize(1);
        }
    }

    @Test
    void historyWithoutAWitnessIsAnItem() throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            leave(venue, LostNote.of(1, TailNotes.UNKNOWN, "there is no archive"));

            assertThat(open(venue, "history").getFirst().difference.description())
                    .contains("there is no archive", "revoke-all");
        }
    }

    private void lose(SupervisedVenue venue, Runnable work) throws IOException {
        Path earlier = Files.createTempDirectory(folder, "earlier").resolve("store.db");
        try (Snapshot snapshot = venue.store.snapshot()) {
            snapshot.writeTo(earlier, _ -> {});
        }
        work.run();
        venue.work();
        venue.hosted.close();
        for (String ending : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(Path.of(venue.file + ending));
        }
        Files.copy(earlier, venue.file);
        venue.restart();
    }

    private static void leave(SupervisedVenue venue, LostNote note) {
        venue.store.transact(sql -> {
            note.store(sql, LostNote.ANY_SERVICE);
            return null;
        });
        venue.restart();
    }

    private static List<OpenItem> open(SupervisedVenue venue, String kind) {
        return venue.store.transact(sql -> new OpenItems(sql).open(kind));
    }
}
